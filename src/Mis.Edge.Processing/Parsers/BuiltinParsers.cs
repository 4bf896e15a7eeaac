using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>The parsers in code that a file names with <c>builtin</c>. An edge uses them only through such a file.</summary>
internal static class BuiltinParsers
{
    /// <summary>Gets their names, which are also their datasets, in the order in which they are tried.</summary>
    public static List<string> Names { get; } = [Datasets.Sshd.Text, Datasets.Pam.Text];

    /// <summary>Gets the names of the fields that their events can have, except those of the header.</summary>
    public static IReadOnlyList<string> Fields { get; } =
    [
        "event.action", "event.category", "event.outcome", "labels.invalid_user", "labels.method", "network.protocol", "source.domain",
        "source.ip", "source.port", "source.user.name", "user.name",
    ];

    /// <summary>Returns the code with this name, followed by the messages of a file if it has any.</summary>
    public static IMessageParser Of(string name, DefinedParser messages)
    {
        var code = ParserList.Standard.Messages.Single(one => one.Name!.Text == name).Parser;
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
