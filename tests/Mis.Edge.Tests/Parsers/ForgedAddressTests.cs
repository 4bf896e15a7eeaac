using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>
/// Rules can block <c>source.ip</c>, so no text of an outsider may decide it. Each example of each parser gets copies of other examples
/// with another address, in each value that an outsider can choose. The event must keep its address, or have none.
/// </summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed partial class ForgedAddressTests
{
    private const string Forged = "198.18.0.66";

    private static readonly string[] FreeFields =
    [
        "user.name", "destination.user.name", "url.path", "url.query", "http.request.referrer", "user_agent.original", "file.path",
        "process.command_line", "event.reason", "email.from.address", "email.to.address", "email.message_id", "dns.question.name",
        "labels.url", "labels.request", "labels.helo", "labels.hostname", "labels.forwarded_for", "labels.answer",
    ];

    /// <summary>Values that an outsider cannot choose: the parser, the field, and a text of the examples that are meant.</summary>
    private static readonly (string Parser, string Field, string Text)[] Exceptions =
    [
        // The program takes these reasons from a list of its own.
        ("cisco.asa", "event.reason", "WebVPN session terminated"), ("cisco.ios", "event.reason", "[Reason: "),
        ("dovecot", "event.reason", "pam(alice"), ("fortinet.fortigate", "event.reason", "Admin login failed"),
        ("nginx.error", "event.reason", "access forbidden by rule"), ("nginx.error", "event.reason", "password mismatch"),
        ("panw.panos", "event.reason", "auth-fail"), ("postfix", "event.reason", "Connection rate limit"),
        ("postfix", "event.reason", "COMMAND PIPELINING"), ("cisco.asa", "event.reason", "SVC closing connection"),

        // These names are those of accounts that have logged in, so an administrator has chosen them.
        ("cisco.asa", "user.name", "Group "), ("cisco.asa", "user.name", ", running "), ("cisco.ios", "user.name", "%SYS-5-"),
        ("juniper.junos", "user.name", "LOGIN_INFORMATION"), ("juniper.junos", "user.name", "UI_LOGIN_EVENT"),
        ("juniper.junos", "user.name", "UI_CMDLINE_READ_LINE -"),
        ("pureftpd", "user.name", "[NOTICE]"),
        ("login", "user.name", "LOGIN ON"), ("mikrotik", "user.name", "admin"), ("pfsense.webgui", "user.name", "admin"),
        ("pfsense.webgui", "user.name", "Successful login"), ("openvpn", "user.name", "/"), ("panw.panos", "user.name", "User admin"),

        // The columns of this log have no marks. Only the device can protect them, with quotes around a value that has a comma.
        ("panw.panos", "user.name", "GLOBALPROTECT"), ("panw.panos", "user.name", "HIPMATCH"),

        // These devices name only users who have logged in, except in the messages about the login itself.
        ("cisco.asa", "user.name", "-106102:"), ("cisco.fmc", "user.name", "admin@"),

        // MySQL ends this line with a quote, so the name of a database cannot supply the ending of a failed login.
        ("mysql", "event.reason", "' to database '"),

        // The panel checks the form of a name before it logs it.
        ("hestia.login", "user.name", "kim"),

        // Postfix checks a name from DNS before it uses it, so the name has no spaces.
        ("postfix", "labels.hostname", "does not resolve"),

        // The line ends with the name of a terminal, and is the same with an address behind it.
        ("login", "end", "ROOT LOGIN ON"),

        // The name from DNS stands before the address, and sshd writes the end of the line.
        ("sshd", "end", "reverse mapping"),
    ];

    private static readonly ParserSet Set = ParserSet.Standard;

    private static readonly Sample[] Samples =
        [.. Set.Files.SelectMany(file => file.Examples.Select(one => SampleOf(file, one.Example.Line)))];

    private readonly EventDraft _draft = new();

    public static TheoryData<string> Parsers { get; } = [.. Set.Files.Select(file => file.Parser.Name!.Text)];

    [Theory]
    [MemberData(nameof(Parsers))]
    public void No_text_of_an_outsider_becomes_the_address(string parser)
    {
        var own = Samples.Where(one => one.Parser == parser).ToList();
        // Parsers without applications get the lines of all programs.
        var texts = own.SelectMany(PartsOf)
            .Concat(Samples.Where(one => one.IsForAll && one.Address is not null).Select(one => " " + one.Copy))
            .Distinct().ToList();
        var found = new List<string>();
        foreach (var sample in own)
        {
            foreach (var (field, at) in PlacesOf(sample))
            {
                if (IsExempt(parser, field, sample.Line)) continue;
                var lines = texts.Select(text => sample.Line.Insert(at, AsWritten(sample, field, text)));
                if (lines.FirstOrDefault(one => IsForged(one) && !IsLogPrefix(parser)) is { } line)
                    found.Add($"{field}, read by {_draft.ParserName}: {line}");
            }
        }

        Assert.True(found.Count == 0, string.Join('\n', found));
    }

    internal static bool IsExempt(string parser, string field, string line) =>
        Exceptions.Any(one => one.Parser == parser && one.Field == field && line.Contains(one.Text, StringComparison.Ordinal));

    internal static string NameAsWritten(string parser, string line, string message, string name) =>
        AsWritten(new(parser, IsForAll: false, line, message, Address: null, []), "user.name", name);

    /// <summary>Returns a text as the program writes it to its log.</summary>
    private static string AsWritten(Sample sample, string field, string text) => sample.Parser switch
    {
        _ when sample.Message is ['{', '"' or ' ', ..] => Escaped(Escaped(Escaped(text, "\\", "\\\\"), "\"", "\\\""), "\t", "\\t"),
        _ when sample.Message.StartsWith("<Event", StringComparison.Ordinal) => System.Security.SecurityElement.Escape(text),
        "cef" => Escaped(Escaped(text, "\\", "\\\\"), "=", "\\="),
        // LEEF has no escapes, so a product must keep its separator out of the values.
        "leef" => Escaped(text, sample.Has("|^|") ? "^" : sample.Has("|0x7C|") ? "|" : "\t", " "),
        "apache.access" or "fortinet.fortigate" or "juniper.srx" => Escaped(Escaped(text, "\\", "\\\\"), "\"", "\\\""),
        "checkpoint" or "authelia.login" or "grafana.login" => Escaped(Escaped(text, "\\", "\\\\"), "\"", "\\\""),
        "nginx.access" => Escaped(text, "\"", "\\x22"),
        "haproxy" => Escaped(text, "\"", "#22"),
        "iis" => Escaped(text, " ", "+"),
        "exim" when field == "email.from.address" => Escaped(text, " ", "\\ "), // An address needs quotes or backslashes for spaces.
        "postgresql" when sample.Has(",\"") => Escaped(text, "\"", "\"\""), // csvlog doubles quotes.
        "keycloak" when sample.Has("=\"") => Escaped(text, "\"", "\\\""),
        "auditd" or "auditd.journal" => Convert.ToHexString(Encoding.UTF8.GetBytes(text)),
        "bind" or "unbound" => Escaped(text, " ", "\\032"),
        "squid" => Escaped(text, " ", "%20"),
        "nginx.error" or "apache.error" when field == "user.name" => Escaped(text, ":", ""), // A colon ends the name in HTTP.
        "sshd" when field == "user.name" => Escaped(text, ":", ""), // sshd ends the name at a colon (auth2.c).
        _ => text,
    };

    private static string Escaped(string text, string what, string how) => text.Replace(what, how, StringComparison.Ordinal);

    /// <summary>Returns the parts of a copy around its address, from word to word: an attacker needs only a part.</summary>
    private static IEnumerable<string> PartsOf(Sample sample)
    {
        var (copy, address) = (sample.Copy, sample.Copy.IndexOf(Forged, StringComparison.Ordinal));
        if (address < 0) return [];
        var marks = Enumerable.Range(0, copy.Length).Where(at => !char.IsAsciiLetterOrDigit(copy[at])).ToList();
        var ends = marks.Where(at => at >= address + Forged.Length).Take(8).Append(copy.Length).ToList();
        return marks.Where(at => at < address).TakeLast(40).Prepend(0).SelectMany(from => ends.Select(to => copy[from..to]));
    }

    /// <summary>Returns the places where an outsider can add text.</summary>
    private static List<(string Field, int At)> PlacesOf(Sample sample)
    {
        var start = sample.Line.LastIndexOf(sample.Message, StringComparison.Ordinal);
        var places = sample.Values
            .SelectMany(one => Regex.Matches(sample.Line, $@"(?<!\w){Regex.Escape(one.Value)}(?!\w)")
                .Where(match => match.Index >= start).Select(match => (one.Field, At: match.Index + match.Length)))
            .ToList();
        // A program whose lines have a free value before the address ends them itself, or nobody could tell which address is real.
        var address = sample.Address is null ? int.MaxValue : sample.Line.LastIndexOf(sample.Address, StringComparison.Ordinal);
        return places.Any(one => one.At <= address) ? places : [.. places, ("end", sample.Line.Length)];
    }

    private static Sample SampleOf(ParserOfFile file, string line)
    {
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        Set.Translator.Translate(Encoding.UTF8.GetBytes(line), new ReceiveContext(), draft);
        Assert.True(builder.TryAdd(draft));
        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out _));
        var values = new List<(string, string)>();
        foreach (var field in FreeFields)
            if (ParserExample.ValueOf(batch[0], field) is { Length: > 0 } value) values.Add((field, value));
        var address = ParserExample.ValueOf(batch[0], "source.ip");
        var message = EventText.Decode(draft.Text(EventField.Message));
        var isForAll = file.Parser.Parser.Applications.Count == 0;
        return new(file.Parser.Name!.Text, isForAll, line, message, address.Length == 0 ? null : address, values);
    }

    [GeneratedRegex(@"\b\d{1,3}(\.\d{1,3}){3}\b")]
    private static partial Regex Addresses();

    // The prefix of a netfilter rule is arbitrary, so any line of the kernel or ulogd can pass for one. The manual lists this ambiguity.
    private bool IsLogPrefix(string parser) => parser != "iptables" && _draft.ParserName?.Text == "iptables";

    private bool IsForged(string line)
    {
        Set.Translator.Translate(Encoding.UTF8.GetBytes(line), new ReceiveContext(), _draft);
        return _draft.Text(EventField.SourceAddress) is [198, 18, 0, 66];
    }

    private sealed record Sample(
        string Parser, bool IsForAll, string Line, string Message, string? Address, List<(string Field, string Value)> Values)
    {
        /// <summary>Gets the message with another address in the place of each.</summary>
        public string Copy { get; } = Addresses().Replace(Address is null ? Message : Escaped(Message, Address, Forged), Forged);

        public bool Has(string text) => Line.Contains(text, StringComparison.Ordinal);
    }
}
