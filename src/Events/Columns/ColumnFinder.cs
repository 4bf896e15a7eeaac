using System.Collections;

namespace Massif.Events.Columns;

/// <summary>Finds the events of a <see cref="ColumnReader"/> that may contain a text, without restoring them.</summary>
/// <remarks>A result has one bit per row: every event that contains the text, and perhaps others. Not thread-safe.</remarks>
/// <param name="reader">The reader, with at least its texts loaded.</param>
/// <param name="load">Loads the rest into the reader. It is called only if a variable contains the text.</param>
public sealed class ColumnFinder(ColumnReader reader, Action load)
{
    private const int WordBytesMin = 2, ScansMax = 8;

    private readonly PaddedBuffer _folded = new();

    /// <summary>Returns the events whose raw line or values may contain a text; null if the text has no word to look for.</summary>
    /// <param name="text">The text.</param>
    /// <param name="ignoresCase">Whether upper and lower case of a to z are equal.</param>
    public BitArray? WithText(ReadOnlySpan<byte> text, bool ignoresCase)
    {
        var folded = text.ToArray().AsSpan();
        if (ignoresCase) Words.Fold(text, folded);
        BitArray? rows = null;
        var scans = 0;
        for (var rest = text; scans < ScansMax && rows?.HasAnySet() is not false && Words.Next(ref rest) is [_, ..] word;)
        {
            if (word.Length < WordBytesMin) continue;
            var some = InLines(folded.Slice(text.Length - rest.Length - word.Length, word.Length), ignoresCase);
            (rows, scans) = (rows?.And(some) ?? some, scans + 1);
        }

        return rows?.Or(InValues(folded, ignoresCase));
    }

    /// <summary>Returns the events whose values, the bytes that are not in the raw line, may contain some bytes.</summary>
    /// <param name="bytes">The bytes; not empty.</param>
    public BitArray WithValue(ReadOnlySpan<byte> bytes) => InValues(bytes, isFolded: false);

    private BitArray InLines(ReadOnlySpan<byte> word, bool isFolded)
    {
        var rows = new BitArray(reader.Shapes.Events);
        var shapes = reader.Shapes.All;
        var templates = Text(reader.Shapes.AllTemplates, isFolded);
        foreach (ref readonly var shape in shapes)
        {
            if (templates.Slice(shape.TemplateAt, shape.TemplateLength).IndexOf(word) < 0) continue;
            for (var row = shape.FirstRow; row < shape.FirstRow + shape.Rows; row++) rows[row] = true;
        }

        var variables = Text(reader.Variables, isFolded);
        if (variables.IndexOf(word) < 0) return rows;
        load();
        var starts = reader.Starts;
        for (var (at, variable, shape) = (0, 0, 0); variables[at..].IndexOf(word) is >= 0 and var found; at = starts[++variable])
        {
            var place = starts[variable..].BinarySearch(at + found);
            variable += place >= 0 ? place : ~place - 1;
            while (variable >= shapes[shape].VariablesAt + (shapes[shape].Rows * shapes[shape].Variables)) shape++;
            if (at + found + word.Length > starts[variable + 1]) continue; // Any later match in this variable would overlap its end too.
            rows[shapes[shape].FirstRow + ((variable - shapes[shape].VariablesAt) % shapes[shape].Rows)] = true;
        }

        return rows;
    }

    private BitArray InValues(ReadOnlySpan<byte> bytes, bool isFolded)
    {
        var rows = new BitArray(reader.Shapes.Events);
        var shapes = reader.Shapes.All;
        var values = Text(reader.Values, isFolded);
        for (var (at, shape) = (0, 0); values[at..].IndexOf(bytes) is >= 0 and var found;)
        {
            while (at + found >= shapes[shape].ValuesAt + (shapes[shape].Rows * shapes[shape].ValuesLength)) shape++;
            var row = (at + found - shapes[shape].ValuesAt) / shapes[shape].ValuesLength;
            rows[shapes[shape].FirstRow + row] = true;
            at = shapes[shape].ValuesAt + ((row + 1) * shapes[shape].ValuesLength);
        }

        return rows;
    }

    private ReadOnlySpan<byte> Text(ReadOnlySpan<byte> text, bool isFolded)
    {
        if (!isFolded) return text;
        _folded.Length = 0;
        Words.Fold(text, _folded.Append(text.Length));
        return _folded.Span;
    }
}
