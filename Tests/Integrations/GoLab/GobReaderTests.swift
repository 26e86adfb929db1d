import Effort
import Essentials
import OutsideView
import RaftCore
import Testing

@testable import GoLab

/// Values as Go writes them.
struct GobReaderTests {
    /// The arguments of a call, with entries whose commands are numbers, texts and structures.
    private static let arguments = """
        /4p/AwEBBEFyZ3MB/4AAAQsBBFRlcm0BBAABCExlYWRlcklkAQQAAQxQcmV2TG9nSW5kZXgBBAABB0VudHJpZXMB/4QAAQZDb21taXQB\
        BgABBVJhdGlvAQgAAQRCeXRlAQoAAQNNYXAB/4YAAQREb25lAQIAAQRQYWlyAf+IAAEFSW5uZXIB/4oAAAAb/4MCAQEMW11tYWluLkVu\
        dHJ5Af+EAAH/ggAAKP+BAwEBBUVudHJ5Af+CAAECAQRUZXJtAQQAAQdDb21tYW5kARAAAAAe/4UEAQEObWFwW3N0cmluZ11pbnQB/4YA\
        AQwBBAAAFv+HAQEBBlsyXWludAH/iAABBAEEAAAx/4kDAQEXc3RydWN0IHsgWCBpbnQ7IFkgaW50IH0B/4oAAQIBAVgBBAABAVkBBAAA\
        AFf/gAH+AlgCAQEEAQIBA2ludAQCAA4AAQQBB21haW4uT3D/iwMBAQJPcAH/jAABBAEES2luZAEMAAEDS2V5AQwAAQVWYWx1ZQEQAAEF\
        RmxhZ3MB/44AAAAU/40CAQEGW11ib29sAf+OAAECAABp/4wbAQNQdXQBAWEBBnN0cmluZwwEAALDqQECAQAAAAEEAQdtYWluLk9w/4wJ\
        AQNHZXQBAWIAAAEGAQZzdHJpbmcMAwABeAAB+gEAAAAAAAH+4L8BAwD/BwECAWIEAWECAQEBAgASAQAA
        """

    /// A structure with a list of maps.
    private static let map =
        "E/+PAwEC/5AAAQEBAUEB/5QAAAAf/5MCAQEQW11tYXBbaW50XXN0cmluZwH/lAAB/5IAAA7/kQQBAv+SAAEEAQwAAAn/kAEBAQYBYwA="

    private static func value(_ gob: String) -> JSONValue? {
        var reader = GobReader()
        return Data(base64Encoded: gob).flatMap { reader.value($0) }
    }

    @Test("fields that Go leaves out are there, and commands have the types that they were registered with")
    func wholeValue() throws {
        let value = try #require(Self.value(Self.arguments))
        let commands =
            #"7},{"Term":2,"Command":{"Kind":"Put","Key":"a","Value":"é","Flags":[true,false]}},"#
            + #"{"Term":2,"Command":{"Kind":"Get","Key":"b","Value":null,"Flags":[]}},{"Term":3,"Command":"x"}]"#
        let beginning = #"{"Term":300,"LeaderId":0,"PrevLogIndex":-1,"Entries":[{"Term":1,"Command":"# + commands
        #expect(value.json.hasPrefix(beginning + #","Commit":1099511627776,"Ratio":-0.5,"Byte":"3 bytes #"#))
        #expect(value.json.hasSuffix(#","Map":{"a":1,"b":2},"Done":true,"Pair":[0,9],"Inner":{"X":0,"Y":0}}"#))
    }

    @Test("values without a structure, and maps in lists, are read")
    func otherValues() {
        #expect(Self.value("AwQACg==") == .int(5))
        #expect(Self.value(Self.map)?.json == #"{"A":[{"3":"c"}]}"#)
    }

    @Test("a value needs the definitions of its types, which can come before it")
    func separateTypes() throws {
        let gob = [UInt8](try #require(Data(base64Encoded: Self.map)))
        let end = gob.count - 10
        var reader = GobReader()
        #expect(reader.value(gob[end...]) == nil)
        reader.learnTypes(gob[..<end])
        #expect(reader.value(gob[end...])?.json == #"{"A":[{"3":"c"}]}"#)
    }

    @Test("a gob that was cut off or changed is read or refused", .long)
    func anyBytes() throws {
        let gob = [UInt8](try #require(Data(base64Encoded: Self.arguments)))
        var random = Generator(seed: 1)
        var refused = 0
        for _ in 0..<20_000 {
            var changed = gob
            for _ in 0...random.below(3) {
                changed[Int(random.below(UInt64(gob.count)))] = UInt8(random.below(256))
            }
            if random.below(4) == 0 { changed.removeLast(Int(random.below(UInt64(gob.count)))) }
            var reader = GobReader()
            if reader.value(changed) == nil { refused += 1 }
        }
        #expect(refused > 1000 && refused < 20_000)
    }
}
