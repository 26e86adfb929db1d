import RaftCore

/// Keys and values as applications have them. Texts of one kind are alike, and differ only in a small part.
public enum RealData: CaseIterable, Sendable {
    case timestamp, uuid, path, namespaced, json, chinese, emoji

    /// Returns `count` different texts. The same seed gives the same texts.
    public func texts(_ count: Int, seed: UInt64) -> [String] {
        var random = Generator(seed: seed)
        var texts: [String] = []
        while texts.count < count {
            let text = text(&random)
            if !texts.contains(text) { texts.append(text) }
        }
        return texts
    }

    private func text(_ random: inout Generator) -> String {
        func pick(_ words: String...) -> String { words[Int(random.below(UInt64(words.count)))] }
        func hexadecimal(_ count: Int) -> String {
            (1...count).map { _ in String(random.below(16), radix: 16) }.joined()
        }
        switch self {
        case .timestamp: return "\(1_767_225_600_000 + random.below(50) * [1, 1_000, 86_400_000][Int(random.below(3))])"
        case .uuid: return "0194\(hexadecimal(4))-\(hexadecimal(4))-7c3e-a716-\(hexadecimal(12))"
        case .path:
            return
                "/srv/\(pick("prod", "staging"))/services/\(pick("billing", "search", "mail"))/v\(random.below(12))/config.yaml"
        case .namespaced: return "user:\(1_000 + random.below(120)):\(pick("notification_settings", "email"))"
        case .json:
            return
                #"{"user": \#(1_000 + random.below(99)), "roles": ["\#(pick("admin", "dev"))"], "note": "a|b #1 \"c\""}"#
        case .chinese: return "用户：\(pick("北京", "上海", "广州"))市\(pick("张", "王", "李", "赵"))\(pick("三", "四", "小明", "伟"))的设置"
        case .emoji:
            return "team:\(pick("🦊", "🐼", "🚀", "❤️", "❤"))\(pick("👍", "👍🏻", "👍🏽", "👩‍💻", "👩💻")):score\(pick("", "s"))"
        }
    }
}
