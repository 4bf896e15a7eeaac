using System.Text;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>A parser with its name and version, which are stored in its events.</summary>
internal sealed record NamedParser(IMessageParser Parser, EventWord? Name, byte Version);

/// <summary>
/// Finds the parsers for a message by its application and first character, so that an event need not try all of them, however many
/// there are.
/// </summary>
internal sealed class MessageParserIndex
{
    private readonly Dictionary<string, NamedParser[][]> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, NamedParser[][]>.AlternateLookup<ReadOnlySpan<char>> _lookup;
    private readonly NamedParser[][] _forAll;
    private readonly NamedParser[][] _forUnnamed;
    private readonly int _longest;

    /// <summary>Creates an index.</summary>
    /// <param name="parsers">The parsers.</param>
    /// <param name="isOwnLog">Whether it is for the own log of a program, where no header stands before a line.</param>
    /// <param name="assumed">The application whose parsers get the messages that name none; null for none.</param>
    public MessageParserIndex(IReadOnlyList<Versioned<IMessageParser>> parsers, bool isOwnLog, string? assumed = null)
    {
        var programs = parsers.SelectMany(one => isOwnLog ? one.Programs : []).ToHashSet(StringComparer.Ordinal);
        var names = parsers.SelectMany(one => one.Parser.Applications).Concat(programs).ToHashSet(StringComparer.Ordinal);
        var named = parsers.Select(one => (one, new NamedParser(one.Parser, one.Name, one.Version))).ToArray();
        foreach (var name in names) _byName.Add(name, Index(For(name), name));
        _lookup = _byName.GetAlternateLookup<ReadOnlySpan<char>>();
        _forAll = Index(For(null), null);
        _forUnnamed = assumed is null ? _forAll : _byName.GetValueOrDefault(assumed, _forAll);
        _longest = names.Max(name => (int?)name.Length) ?? 0;

        (Versioned<IMessageParser>, NamedParser)[] For(string? app) =>
            Array.FindAll(named, pair => !isOwnLog || ReadsLogOf(pair.one, app, app is not null && programs.Contains(app)));
    }

    /// <summary>Returns the parsers for a message of an application, in order.</summary>
    public NamedParser[] For(ReadOnlySpan<byte> app, byte first)
    {
        if (app.IsEmpty) return _forUnnamed[first];
        if (app.Length > _longest) return _forAll[first];
        Span<char> name = stackalloc char[_longest];
        var length = Encoding.Latin1.GetChars(app, name);
        return (_lookup.TryGetValue(name[..length], out var known) ? known : _forAll)[first];
    }

    // Some programs write the line breaks of an outsider as they are. The line behind one must not pass for that of another program.
    private static bool ReadsLogOf(Versioned<IMessageParser> parser, string? app, bool hasOwnParsers) =>
        (app is not null && (parser.Programs.Contains(app) || parser.Parser.Applications.Contains(app)))
        || parser.IsLast || !(hasOwnParsers || parser.IsOfDevice);

    // Parsers in code come first: PAM writes messages in the name of many applications. Then come those that name the application.
    private static NamedParser[][] Index((Versioned<IMessageParser> Parser, NamedParser Named)[] parsers, string? app)
    {
        var all = parsers
            .Where(one => one.Parser.Parser.Applications.Count == 0 || (app is not null && one.Parser.Parser.Applications.Contains(app)))
            .OrderBy(one => one.Parser.IsLast ? 3 : !one.Parser.IsFromFile ? 0 : one.Parser.Parser.Applications.Count > 0 ? 1 : 2)
            .Select(one => one.Named)
            .ToArray();
        var index = new NamedParser[256][];
        for (var first = 0; first < index.Length; first++)
        {
            var some = Array.FindAll(all, one => one.Parser.MayBegin((byte)first));
            // Most characters have the same parsers as the one before. Sharing them saves megabytes.
            index[first] = first > 0 && some.SequenceEqual(index[first - 1]) ? index[first - 1] : some;
        }

        return index;
    }
}
