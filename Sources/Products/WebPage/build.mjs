// Writes raft-tui.html: the module WebPage with all that it depends on as WebAssembly, and the files in Browser.
// `make page` runs this in the package's directory.
//
// SwiftPM would take three times as long, because in Embedded Swift each module compiles again what it uses. Here the
// lower modules get no object files, and the last one is compiled with everything that it needs.
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'

const here = 'Sources/Products/WebPage', built = '.build/page', collections = '.build/checkouts/swift-collections'
const picture = 'Sources/Screen/BrowserDrawing/Browser'
const triple = 'wasm32-unknown-none-wasm', libc = '/usr/lib/wasm32-wasi'
/** The files that need an operating system, or `Codable`. */
const nativeOnly = /\+(Codable|Signals)\.swift$|\/DirectoryDisk[^/]*\.swift$|\/Platform\/|\/CSupport\/(?!Checksum|Width)/
/** The files that a module has only in the page. */
const pageOnly = {
  Platform: [`${here}/Runtime/Platform.swift`], CSupport: [`${here}/Runtime/Runtime.c`],
  WebPage: [`${here}/Runtime/Exports.swift`],
}

const read = path => readFileSync(path, 'utf8')
const [swift, ...swiftWords] = (process.env.SWIFT ?? 'swift').split(' ')
const ask = (...words) => JSON.parse(execFileSync(swift, [...swiftWords, ...words]))
const filesIn = path =>
  statSync(path).isDirectory() ? readdirSync(path).sort().flatMap(name => filesIn(`${path}/${name}`)) : [path]

function fail(sentence) {
  console.error(`can't build the page: ${sentence}`)
  process.exit(1)
}

const compiler = ask('-print-target-info'), toolchain = resolve(compiler.paths.runtimeResourcePath, '../..')
const [major, minor] = compiler.compilerVersion.match(/version (\d+)\.(\d+)/).slice(1).map(Number)
if (major * 100 + minor < 603) fail(`it needs Swift 6.3 or later, not ${major}.${minor}: see https://www.swift.org/install`)
const builtins = process.argv[2]
if (!builtins || !existsSync(libc)) fail("it needs Debian's or Ubuntu's packages wasi-libc and libclang-rt-19-dev-wasm32")

/** Runs a tool of Swift's toolchain, unless its output is newer than its inputs. Returns the output's path. */
function make(name, inputs, tool, words) {
  const output = `${built}/${name}`, age = path => existsSync(path) ? statSync(path).mtimeMs : 0
  const stamp = `${output}.command`, command = [compiler.compilerVersion, ...words].join(' ')
  if (age(output) && age(stamp) && read(stamp) === command && inputs.every(input => age(input) <= age(stamp))) return output
  console.log(`compiling ${name}`)
  // The output is as old as the beginning of its build: a file that is edited meanwhile is newer.
  writeFileSync(`${stamp}.new`, command)
  if (spawnSync(`${toolchain}/bin/${tool}`, [...words, '-o', output], { stdio: 'inherit' }).status !== 0) fail('see above')
  renameSync(`${stamp}.new`, stamp)
  return output
}

// The modules, each after those that it depends on.

const targets = new Map(['.', collections].flatMap(root =>
  ask('package', '--package-path', root, '--scratch-path', resolve(built, 'manifests'), 'dump-package')
    .targets.map(target => [target.name, { ...target, root }])))
const modules = new Set()
function add(name) {
  for (const dependency of targets.get(name).dependencies) add(Object.values(dependency)[0][0])
  modules.add(targets.get(name))
}
add('WebPage')

/** Returns the compiler's options for a target's settings in its manifest. */
const optionsOf = target => target.settings.flatMap(({ kind }) => Object.entries(kind).flatMap(([name, { _0 }]) => ({
  define: ['-D', _0], enableUpcomingFeature: ['-enable-upcoming-feature', _0],
  enableExperimentalFeature: ['-enable-experimental-feature', _0], treatAllWarnings: ['-warnings-as-errors'],
})[name] ?? []))

mkdirSync(built, { recursive: true })
// Without __wasi__, Swift can't ask for the size of an allocation, and a Deque has no capacity.
const cOptions = ['-D__wasi__', '-isystem', '/usr/include/wasm32-wasi', '-mbulk-memory']
const swiftOptions = [
  '-target', triple, '-wmo', '-swift-version', '6', '-parse-as-library', '-I', built, '-enable-experimental-feature',
  'Embedded', '-enable-experimental-feature', 'Extern', '-Xfrontend', '-disable-stack-protector',
  ...cOptions.flatMap(option => ['-Xcc', option]),
]
const strictness = process.env.RAFT_TUI_STRICT === '1' ? ['-Werror'] : []
// With less inlining into long functions, and without passes over loops, the build takes a quarter less time. The program is
// 5 % smaller, and about 4 % slower. These options are internal, so a compiler gets only those that it knows.
const lessWork = [
  '-sil-inline-overall-caller-block-limit=40', '-enable-loop-arc=false',
  '-sil-disable-pass=loop-invariant-code-motion,bcopts,cowarray-opt',
].map(option => ['-Xllvm', option])
  .filter(words => spawnSync(`${toolchain}/bin/swiftc`, ['-frontend', '-parse', ...words, '-'], { input: '' }).status === 0).flat()
const objects = [], interfaces = []
for (const target of modules) {
  const { name, root } = target, folder = `${root}/${target.path ?? `Sources/${name}`}`
  const files = filesIn(folder).filter(path => /\.(swift|c)$/.test(path) && !nativeOnly.test(path))
    .filter(path => !target.exclude.some(excluded => path.startsWith(`${folder}/${excluded}`))).concat(pageOnly[name] ?? [])
  if (files[0].endsWith('.c')) {
    const map = `${built}/${name}.modulemap`
    if (!existsSync(map)) writeFileSync(map, `module ${name} { umbrella header "../../${folder}/include/${name}.h" export * }`)
    swiftOptions.push('-Xcc', `-fmodule-map-file=${map}`)
    // A C file may embed any other file.
    objects.push(...files.map(file => make(`${file.split('/').pop()}.o`, filesIn('Sources'), 'clang',
      ['-target', triple, ...cOptions, '-I', `${folder}/include`, '-O2', '-fno-builtin', ...strictness, '-c', file])))
    continue
  }
  const words = [...swiftOptions, ...optionsOf(target), '-module-name', name, ...files]
    .concat(root === '.' ? ['-package-name', 'raft_tui'] : ['-package-name', 'collections', '-suppress-warnings'])
  const inputs = [...files, ...interfaces]
  if (name === 'WebPage') objects.push(make(`${name}.o`, inputs, 'swiftc', ['-c', '-Osize', ...lessWork, ...words]))
  else interfaces.push(make(`${name}.swiftmodule`, inputs, 'swiftc', ['-emit-module', '-Onone', ...words]))
}

// A stack at the lowest addresses traps when it overflows, and so does a script that asks for too much memory.
const program = make('raft-tui.wasm', objects, 'wasm-ld', [
  ...objects, `${libc}/crt1-reactor.o`, '--entry=_initialize', '--gc-sections', '--stack-first', '-z', `stack-size=${1 << 20}`,
  `--initial-memory=${16 << 20}`, `--max-memory=${512 << 20}`, ...process.env.SYMBOLS ? ['--demangle'] : ['--strip-all', '--compress-relocations'],
  `-L${libc}`, '-lc', '-lm', builtins, `${toolchain}/lib/swift/embedded/${triple}/libswiftUnicodeDataTables.a`,
])

// The page.

const scripts = (...names) => "'use strict'\n" + names.map(name => read(`${here}/Browser/${name}.js`)).join('\n')
const scene = ['elements', 'ring', 'space', 'network', 'motion', 'logs', 'diagram', 'lenses', 'futures', 'scene'].map(name => read(`${picture}/${name}.js`))
/** Removes the lines of comments and the indentation from a script or a style sheet. */
const trimmed = text => text.replace(/^ *(\/\/.*|\/\*(?:(?!\*\/)[^])*\*\/)\n/gm, '').replace(/^ +/gm, '')
const script = trimmed([
  scripts('engine', 'signs', 'screen', 'speech', 'keys', 'pointers', 'controls', 'console', 'lessons', 'dialogs', 'homework', 'goals', 'address', 'welcome'),
  ...scene, read(`${here}/Browser/main.js`),
].join('\n'))

/** Returns the program in 50 parts, each followed by a piece of the progress bar. */
function inParts(text) {
  const length = Math.ceil(text.length / 50)
  return Array.from({ length: 50 }, (_, index) =>
    `<script type="application/octet-stream">${text.slice(index * length, (index + 1) * length)}</script><i></i>`).join('')
}

// Zopfli writes the format of gzip, in 4 % fewer bytes.
const packed = execFileSync('zopfli', ['--i1', '-c', program], { maxBuffer: 64 << 20 }).toString('base64')
const licences = [
  ['raft-tui', 'LICENSE'], ["Swift's standard library, swift-collections and LLVM's compiler-rt", `${collections}/LICENSE.txt`],
  ['wasi-libc, with parts of musl', '/usr/share/doc/wasi-libc/copyright'],
].map(([name, path]) => `=== ${name} ===\n\n${read(path)}`).join('\n\n')
const parts = {
  script, worker: scripts('program', 'worker'),
  style: trimmed(read(`${picture}/scene.css`) + read(`${here}/Browser/page.css`)),
  hash: createHash('sha256').update(script).digest('base64'),
  program: inParts(packed), megabytes: Math.round(packed.length / 1e6),
  licences: licences.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
}
const page = read(`${here}/Browser/page.html`).replace(/\{\{(\w+)\}\}/g, (_, name) => parts[name])
const size = Buffer.byteLength(page)
writeFileSync(`${built}/page.html`, page)
renameSync(`${built}/page.html`, 'raft-tui.html')
console.log(`raft-tui.html has ${(size / 1e6).toFixed(1)} MB: open it in a browser`)
