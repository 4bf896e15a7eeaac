using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Storage.Marks;
using static System.FormattableString;

namespace Massif.Simulation;

/// <summary>
/// An input that reads a log and its rotated files. As the real one, it resumes at a position that it saves now and then.
/// </summary>
internal sealed class FileFeed
{
    /// <summary>The number of lines in all files.</summary>
    public const int Lines = 240;

    private const int FirstSender = 2; // In the ledger, after those of LineFeed.
    private const int PaddingBytesMax = 1_200; // So the spool begins several files.

    private readonly DomainWorld _world;
    private readonly LineEdge _edge;
    private readonly Prng _prng;
    private readonly List<(int Number, byte[] Text, SourceMark Mark)> _lines = [];
    private int _run = -1;
    private int? _next; // Null until the edge knows its marks.
    private long _question;
    private int? _saving; // The position that waits for the answer to the question.

    public FileFeed(DomainWorld world, LineEdge edge, Prng prng)
    {
        (_world, _edge, _prng) = (world, edge, prng);
        for (var (file, offset) = (0, 0L); _lines.Count < Lines;)
        {
            if (prng.OneIn(25)) (file, offset) = (file + 1, 0);
            var number = world.Checker.Lines.New(edge.Index, FirstSender + file, out var serial);
            var padding = string.Concat(Enumerable.Range(0, prng.Below(PaddingBytesMax)).Select(_ => (char)('0' + prng.Below(75))));
            var text = Invariant($"<38>app: line {serial} of file {file} {padding}.");
            world.Checker.Lines.Expect(number, text);
            offset += text.Length + 1;
            _lines.Add((number, Encoding.Latin1.GetBytes(text), new(SourceMark.OriginOf("files", Invariant($"{file}")), offset)));
        }
    }

    /// <summary>Gets the saved position, as a number of lines.</summary>
    public int SavedLines { get; private set; }

    /// <summary>The files keep their lines, so none may be lost, whether it was synced or not.</summary>
    public void Promise() => _world.Checker.Lines.Promise([.. _lines.Select(line => line.Number)]);

    /// <summary>The position is replaced by an older one.</summary>
    public void GoBack() => SavedLines = _prng.Below(SavedLines);

    /// <summary>Reads a few lines, and perhaps begins to save the position.</summary>
    public void Next()
    {
        if (!_edge.CanTake) return;
        if (_run != _edge.Incarnation)
        {
            (_run, _next, _saving) = (_edge.Incarnation, null, null);
            _edge.Take(new(EdgeInputKind.Durable, Count: ++_question) { IsAboutMarks = true }, []);
        }

        if (_next is not { } next) return;
        var end = Math.Min(Lines, next + _prng.Below(5));
        foreach (var (_, text, mark) in _lines[next..end]) _edge.Take(new(EdgeInputKind.Message, Bytes: text) { Mark = mark }, []);
        _next = end;
        if (_saving is not null || end == SavedLines || !_prng.OneIn(4)) return;
        _saving = end;
        _edge.Take(new(EdgeInputKind.Durable, Count: ++_question) { CanWait = true }, []);
    }

    /// <summary>The edge has ended a turn.</summary>
    public void TakeAnswers()
    {
        while (_edge.TryTakeDurable())
        {
            (SavedLines, _saving) = (_saving ?? SavedLines, null);
            _next ??= SavedLines;
        }
    }
}
