using Massif.Configuration;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>Finds the entries of <c>messages</c> that read no example of their file. Nothing shows that they are right.</summary>
public static class UnreachedMessages
{
    /// <summary>Returns a warning for each such entry of a file whose examples are right.</summary>
    public static IEnumerable<ConfigError> Of(ParserOfFile file)
    {
        var extended = file.Parser.Parser as ExtendedParser;
        if ((extended?.Messages ?? file.Parser.Parser) is not DefinedParser parser) return [];
        var recorder = new Recorder(parser);
        IMessageParser reader = extended is null ? recorder : extended with { Messages = recorder };
        var translator = ParserSet.Of([file with { Parser = file.Parser with { Parser = reader } }]).Translator;
        foreach (var (_, example) in file.Examples) example.Check(translator, parser.Name);
        return parser.Forms.Select(form => form.Line).Except(recorder.Lines)
            .Select(line => new ConfigError(file.File, line, "messages", "warning: no example covers this entry"));
    }

    /// <summary>Notes which entries read a message.</summary>
    private sealed class Recorder(DefinedParser parser) : IMessageParser
    {
        public HashSet<int> Lines { get; } = [];

        public IReadOnlyList<string> Applications => parser.Applications;

        public bool MayBegin(byte first) => parser.MayBegin(first);

        public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
        {
            if (parser.Read(message, context, draft) is not { } form) return false;
            Lines.Add(form.Line);
            return true;
        }
    }
}
