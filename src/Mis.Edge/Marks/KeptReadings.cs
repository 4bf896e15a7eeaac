using System.Globalization;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Storage.Marks;
using static System.FormattableString;

namespace Massif.Mis.Edge.Marks;

/// <summary>Keeps the ID of an input's reading among the marks, so that an edge without its disk finds the input's marks (R20).</summary>
/// <remarks>Three marks have a third of its bits each. Numbers can only rise, so the bits above count the input's readings.</remarks>
/// <param name="stream">Has the marks.</param>
/// <param name="input">The name of the input.</param>
internal sealed class KeptReadings(EdgeStream stream, string input)
{
    private const int Parts = 3, PartBits = 43;
    private const long PartMask = (1L << PartBits) - 1;

    /// <summary>Returns the ID of the latest reading; that of the first if no other is known.</summary>
    public string Read()
    {
        var numbers = ReadNumbers();
        var id = numbers.Select((number, part) => (UInt128)(number & PartMask) << (part * PartBits)).Aggregate((all, one) => all | one);
        return id == 0 || numbers.DistinctBy(number => number >> PartBits).Count() > 1 ? InputOrigins.FirstId : Invariant($"{id:x32}");
    }

    /// <summary>Stores the ID of the present reading, unless it is the latest.</summary>
    public void Keep(string reading)
    {
        if (reading == Read()) return;
        var id = UInt128.TryParse(reading, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var parsed) ? parsed : 0;
        var count = (ReadNumbers().Max() >> PartBits) + 1;
        stream.StoreMarks([.. Enumerable.Range(0, Parts).Select(MarkOf)]);

        SourceMark MarkOf(int part) => new(OriginOf(part), (count << PartBits) | (long)((id >> (part * PartBits)) & PartMask));
    }

    private long[] ReadNumbers() => [.. Enumerable.Range(0, Parts).Select(part => stream.Source.Marks.NumberOf(OriginOf(part)))];

    // The machines of a pair get each other's marks.
    private UInt128 OriginOf(int part) => SourceMark.OriginOf("kept readings", Invariant($"{input} {stream.Source.Machine} {part}"));
}
