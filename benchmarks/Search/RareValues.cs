using System.Globalization;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>Values that each occur in one event, and that are not among those of <see cref="VariedLines"/>.</summary>
/// <remarks>
/// A value whose hash collides with one in the repeated pool matches many segments, and most others match none. Only the
/// mean of many values is therefore what one would cost among events that do not repeat.
/// </remarks>
internal static class RareValues
{
    /// <summary>The number of values of each kind.</summary>
    public const int Count = 64;

    private static readonly Planted[] All = Plant(new(2));

    /// <summary>Gets the lines that have the values.</summary>
    public static IEnumerable<byte[]> Lines => All
        .SelectMany(one => (string[])
        [
            $"sshd[812]: Failed password for {one.Word} from {one.Address} port 4001 ssh2",
            $"scheduler[813]: order {one.Number} has the digest {one.Hash}",
        ])
        .Select(text => Encoding.UTF8.GetBytes($"Dec 24 04:00:00 host1 {text}"));

    /// <summary>Gets the searches for each kind of value.</summary>
    public static IReadOnlyList<(string Name, string[] Searches)> Kinds { get; } =
    [
        ("a rare address as a field", Array.ConvertAll(All, one => $"source.ip:{one.Address}")),
        ("a rare address as a word", Array.ConvertAll(All, one => one.Address)),
        ("a rare word", Array.ConvertAll(All, one => one.Word)),
        ("a rare hash", Array.ConvertAll(All, one => one.Hash)),
        ("a rare ID of 8 digits", Array.ConvertAll(All, one => one.Number)),
    ];

    // The addresses lie among the others, which never end in 255, so no range of a segment excludes them.
    private static Planted[] Plant(Random random) =>
    [
        .. Enumerable.Range(0, Count).Select(number => new Planted(
            string.Create(CultureInfo.InvariantCulture, $"{11 + number}.{random.Next(256)}.{random.Next(256)}.255"),
            random.GetString("abcdefghijklmnopqrstuvwxyz", 7),
            random.GetHexString(32, lowercase: true),
            random.Next(10_000_000, 100_000_000).ToString(CultureInfo.InvariantCulture))),
    ];

    private sealed record Planted(string Address, string Word, string Hash, string Number);
}
