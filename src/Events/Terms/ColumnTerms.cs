using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using Massif.Events.Shaped;

namespace Massif.Events.Terms;

/// <summary>Finds the terms of events in their columns, so that a repeated value is hardly read twice. Not thread-safe.</summary>
/// <remarks>A text is cut at the separators in its constants. Nearly every run between those has at most one column.</remarks>
/// <param name="terms">Receives the same terms as from the single events.</param>
public sealed class ColumnTerms(TermCollector terms)
{
    private const int MaxRecentValues = 16 * 1024;
    private const long ShortNumberLimit = 10_000_000; // Numbers below it have fewer digits than an ID.

    private static readonly SearchValues<byte> Separators =
        SearchValues.Create([.. Enumerable.Range(0, 256).Where(one => TermHash.Kinds[one] == TermByte.Separator).Select(one => (byte)one)]);

    private readonly HashSet<Column> _added = []; // Most fields and labels have the column of a token of the line.
    private readonly (long Code, long Number)[] _recent = new (long, long)[MaxRecentValues];
    private readonly List<int> _rows = [];
    private readonly byte[] _text = new byte[TextPattern.Room];

    /// <summary>Adds the events of a table.</summary>
    /// <exception cref="FormatException">It is malformed.</exception>
    public void Add(ColumnTable table)
    {
        foreach (var shape in table.Shapes)
        {
            _added.Clear();
            if (TryAddColumns(shape)) continue;
            for (var row = 0; row < shape.Count; row++) terms.Add(shape.Read(row, null));
        }
    }

    private static bool HasOnlyShortNumbers(Column column) => column.Bounds is ( >= 0, < ShortNumberLimit) && Array.TrueForAll(
        column.Stems,
        stem => stem is { Length: 0, Notation: { Kind: NotationKind.Integer or NotationKind.Decimal, Width: < TermHash.MinIdLength } });

    /// <summary>Adds a shape. False if one of its texts overlaps a binary value, which only a faulty edge sends.</summary>
    private bool TryAddColumns(ShapeRows shape)
    {
        var template = shape.Template;
        AddPattern(shape.PatternOf(template.Find(EventField.Original)!.Value)!, shape.Count);
        foreach (var span in template.Fields.Where(span => !span.IsInLine))
        {
            var bit = 1UL << (int)span.Field;
            if ((bit & (EventFormat.AddressFields | EventFormat.NumberFields)) != 0) AddBinary(shape, template.Slots[span.Start]);
            if ((bit & EventFormat.TextFields) == 0) continue;
            if (shape.PatternOf(span) is not { } pattern) return false;
            AddPattern(pattern, shape.Count);
        }

        foreach (var label in template.Slots.AsSpan(template.Values, template.Labels))
        {
            if (label.Kind == SlotKind.Text) AddLabel(shape.Columns[label.Column], shape.Count);
            else AddBinary(shape, label);
        }

        return true;
    }

    private void AddLabel(Column column, int rows)
    {
        foreach (var stem in column.Stems) terms.NoteLabel(column.TextOf(stem));
        AddColumn(column, rows);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddBinary(ShapeRows shape, Slot slot)
    {
        var column = shape.Columns[slot.Column];
        var isNumber = slot.Kind is SlotKind.Number or SlotKind.Entry;
        if (isNumber && column.Bounds is ( >= 0, < ShortNumberLimit)) return;
        if (slot.Kind == SlotKind.Address && _added.Contains(column) && HasOnlyAddresses(column)) return;
        foreach (var row in ListVariedRows(column, shape.Count))
        {
            var number = column.NumberAt(row);
            if (isNumber) terms.AddNumber(slot.Kind == SlotKind.Entry ? (uint)number : number);
            else if (slot.Kind == SlotKind.Address) terms.AddIpv4((uint)number);
            else terms.AddStoredAddress(_text.AsSpan(0, column.Write(row, ref _text[0])));
        }
    }

    private static bool HasOnlyAddresses(Column column) => column.Stems is [{ Length: 0, Notation.Kind: NotationKind.Address }];

    private void AddPattern(TextPattern pattern, int rows)
    {
        var run = new TextPattern();
        var rest = pattern.Text;
        foreach (var piece in pattern.Pieces)
        {
            run = AddConstant(run, rest[..piece.Gap], rows);
            run.Append(piece.Column, SlotKind.Text);
            rest = rest[piece.Gap..];
        }

        AddRun(AddConstant(run, rest, rows), rows);
    }

    /// <summary>Continues a run with constant bytes, and returns the run that is open after them.</summary>
    private TextPattern AddConstant(TextPattern run, ReadOnlySpan<byte> constant, int rows)
    {
        var (first, last) = (constant.IndexOfAny(Separators), constant.LastIndexOfAny(Separators));
        if (first >= 0)
        {
            run.Append(constant[..first]);
            AddRun(run, rows);
            terms.AddText(constant[first..last]);
            run = new();
        }

        run.Append(constant[(last + 1)..]);
        return run;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRun(TextPattern run, int rows)
    {
        if (run.Pieces.IsEmpty)
        {
            terms.AddText(run.Text);
            return;
        }

        if (run.Pieces is [var only] && (run.Text.IsEmpty || (run.Text is [(byte)':'] && HasOnlyShortNumbers(only.Column))))
        {
            AddColumn(only.Column, rows);
            return;
        }

        foreach (var piece in run.Pieces) piece.Column.Load();
        var ends = new int[run.Pieces.Length];
        foreach (var row in run.Pieces is [var single] ? ListVariedRows(single.Column, rows) : ListAllRows(rows))
            terms.AddText(_text.AsSpan(0, run.Write(row, _text, ends)));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddColumn(Column column, int rows)
    {
        if (!_added.Add(column) || HasOnlyShortNumbers(column)) return;
        var hasOnlyAddresses = HasOnlyAddresses(column);
        foreach (var row in ListVariedRows(column, rows))
        {
            if (hasOnlyAddresses) terms.AddIpv4((uint)column.NumberAt(row));
            else terms.AddText(_text.AsSpan(0, column.Write(row, ref _text[0])));
        }
    }

    private List<int> ListAllRows(int rows)
    {
        _rows.Clear();
        _rows.AddRange(Enumerable.Range(0, rows));
        return _rows;
    }

    /// <summary>Loads a column, and returns rows that together have all its values. A few values occur again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private List<int> ListVariedRows(Column column, int rows)
    {
        if (column.Load().IsConstant) return ListAllRows(1);
        var recent = _recent.AsSpan(0, Math.Min(MaxRecentValues, (int)BitOperations.RoundUpToPowerOf2((uint)rows)));
        recent.Fill((-1, 0));
        _rows.Clear();
        for (var row = 0; row < rows; row++)
        {
            (long Code, long Number) value = (column.CodeAt(row), column.NumberAt(row));
            var hash = (ulong)(value.Number + (value.Code << 20)) * 0x9E37_79B9_7F4A_7C15;
            ref var seen = ref recent[(int)(hash >> 40) & (recent.Length - 1)];
            if (seen == value) continue;
            seen = value;
            _rows.Add(row);
        }

        return _rows;
    }
}
