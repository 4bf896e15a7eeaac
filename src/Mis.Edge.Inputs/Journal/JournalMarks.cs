using System.Text;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Storage;
using Massif.Storage.Marks;
using static System.FormattableString;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>Gives the entries of the journal their marks: the sequence is the origin, and the number is the place in it.</summary>
/// <remarks>
/// The origin includes the boot, because journald uses the numbers again that a power cut has taken from its files. It includes the
/// selection, because a mark says nothing about the entries that another one left out. A machine that is reverted to a snapshot uses
/// numbers again within one boot. So a checksum of the entry follows the number, and is verified before an origin is used.
/// </remarks>
/// <param name="origins">Those of the input.</param>
/// <param name="context">The input.</param>
/// <param name="find">Returns the cursor of the first entry at or after a cursor; empty if there is none.</param>
internal sealed class JournalMarks(InputOrigins origins, InputContext context, Func<string, CancellationToken, Task<string>> find)
{
    private const int ChecksumBits = 22;
    private const long NumberMax = long.MaxValue >> ChecksumBits; // Later entries get no marks.
    private const int OriginsMax = 4 * 1024; // The sequences of many machines can alternate. A forgotten one is verified again.

    private readonly Dictionary<string, SourceMark> _highest = [];

    /// <summary>Returns the mark of the next entry; none if its cursor has no number, or one that goes back.</summary>
    /// <exception cref="IOException">The journal cannot be read.</exception>
    public async ValueTask<SourceMark> NextAsync(JournalPosition entry, CancellationToken cancel)
    {
        if (entry.Place() is not { Number: > 0 and <= NumberMax } place) return default;
        var name = $"{place.Sequence} {place.Boot} {entry.Filter}";
        if (!_highest.TryGetValue(name, out var highest))
        {
            if (_highest.Count == OriginsMax) _highest.Clear();
            highest = new(await FindOriginAsync(name, place.Sequence, cancel), 0);
        }

        if (place.Number <= highest.Number >> ChecksumBits) return default;
        return _highest[name] = highest with { Number = NumberOf(place) };
    }

    private static long NumberOf(JournalPlace place) =>
        (place.Number << ChecksumBits) | (Crc32C.Of(Encoding.UTF8.GetBytes(place.Identity)) & ((1L << ChecksumBits) - 1));

    /// <summary>Returns the first origin of a name whose stored mark fits the journal, or that has none.</summary>
    private async Task<UInt128> FindOriginAsync(string name, string sequence, CancellationToken cancel)
    {
        for (var generation = 0; ; generation++)
        {
            var origin = origins.Of(Invariant($"{generation} {name}"));
            var stored = await context.Sink.StoredNumber(context.Number, origin, cancel);
            if (stored == 0) return origin;
            var cursor = await find(Invariant($"s={sequence};i={stored >> ChecksumBits:x}"), cancel);
            if (new JournalPosition(cursor, "").Place() is { } found && NumberOf(found) == stored) return origin;
        }
    }
}
