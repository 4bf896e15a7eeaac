using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>The parsers in code that a file names with <c>builtin</c>. An edge uses them only through such a file.</summary>
internal static class BuiltinParsers
{
    private static readonly Dictionary<string, IMessageParser> OfAudit = new()
    {
        ["auditd"] = new AuditParser(isOfJournal: false),
        ["auditd.journal"] = new AuditParser(isOfJournal: true),
        ["auditd.laurel"] = new LaurelParser(),
    };

    private static readonly string[] LoginFields =
    [
        "event.action", "event.category", "event.outcome", "labels.invalid_user", "labels.method", "network.protocol", "source.domain",
        "source.ip", "source.port", "source.user.name", "user.name",
    ];

    /// <summary>Gets the names of those that are tried before all other parsers, in that order.</summary>
    public static List<string> First { get; } = [Datasets.Sshd.Text, Datasets.Pam.Text];

    /// <summary>Gets the names of all.</summary>
    public static List<string> Names { get; } = [.. First, .. OfAudit.Keys];

    /// <summary>Returns the dataset of one.</summary>
    public static string DatasetOf(string name) => name.Split('.')[0];

    /// <summary>Returns the names of the fields that its events can have, except those of the header.</summary>
    public static IReadOnlyList<string> FieldsOf(string name) => OfAudit.ContainsKey(name) ? AuditParser.Fields : LoginFields;

    /// <summary>Returns the code with this name, followed by the messages of a file if it has any.</summary>
    public static IMessageParser Of(string name, DefinedParser messages)
    {
        var code = OfAudit.GetValueOrDefault(name) ?? ParserList.Standard.Messages.Single(one => one.Name!.Text == name).Parser;
        return messages.Forms.Count == 0 ? code : new ExtendedParser(code, messages);
    }
}

/// <summary>A parser in code, and the messages of a file for the lines that the code does not know.</summary>
internal sealed record ExtendedParser(IMessageParser Code, IMessageParser Messages) : IMessageParser
{
    public IReadOnlyList<string> Applications => Code.Applications;

    public bool MayBegin(byte first) => Code.MayBegin(first) || Messages.MayBegin(first);

    public IEnumerable<ushort> PunctuationFor(byte first) => Code.MayBegin(first) ? [0] : Messages.PunctuationFor(first);

    public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft) =>
        Code.TryRead(app, message, context, draft) || Messages.TryRead(app, message, context, draft);
}
