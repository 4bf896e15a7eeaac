using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Replicated.Commands;

/// <summary>The addresses that edges have named as their own, in the one order of all replicas. An edge may be Byzantine.</summary>
internal sealed class EdgeAddresses
{
    /// <summary>
    /// Most different addresses that an edge can name within a day. Each one ends blocks, so without this limit an edge could lift them
    /// all, a few at a time.
    /// </summary>
    public const int DayMax = 2 * EdgeAddress.Max;

    private const long Day = 86_400;

    private readonly SortedDictionary<ushort, ImmutableList<Named>> _named = [];

    /// <summary>Returns the addresses that edges have now.</summary>
    public IEnumerable<EdgeAddress> Of(DomainDescription domain) => _named.SelectMany(edge =>
        edge.Value.Where(one => one.Gone is null).Select(one => new EdgeAddress(domain.Nodes[edge.Key].Id, one.Address)));

    /// <summary>Takes a report of an edge. Returns whether anything is other than before, and how many addresses were too many.</summary>
    /// <param name="edge">The position of the edge.</param>
    /// <param name="report">The report.</param>
    /// <param name="second">Agreed time, in seconds since 1970 UTC.</param>
    public (bool IsOther, int Dropped) Take(ushort edge, in CommandReport report, long second)
    {
        if (report.Command is not ("0" or "1" or "2")) return default;
        var machine = byte.Parse(report.Command, CultureInfo.InvariantCulture);
        var named = report.Detail.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Take(machine == 0 ? EdgeAddress.Max : EdgeAddress.Max / 2)
            .Select(text => AddressRange.Parse(text, out _)).OfType<AddressRange>().Where(range => range.IsSingle).ToList();
        var before = _named.GetValueOrDefault(edge, []);
        // An edge has one machine or two: then each of them speaks for itself.
        var next = before.RemoveAll(one => one.Gone + Day <= second).ConvertAll(one =>
            one.Gone is null && !named.Contains(one.Address) && (one.Machine == machine || one.Machine == 0 || machine == 0)
                ? one with { Gone = second }
                : one);
        var dropped = 0;
        foreach (var address in named)
        {
            var at = next.FindIndex(one => one.Address == address);
            if (at >= 0) next = next.SetItem(at, new(machine, address, null));
            else if (next.Count < DayMax) next = next.Add(new(machine, address, null));
            else dropped++;
        }

        _named[edge] = next;
        return (!next.SequenceEqual(before), dropped);
    }

    /// <summary>Forgets the edges that are gone.</summary>
    public void Keep(Func<ushort, bool> isEdge)
    {
        foreach (var edge in _named.Keys.Where(edge => !isEdge(edge)).ToList()) _named.Remove(edge);
    }

    /// <summary>Lets no address be gone later than at the second of a reset, or it would count against the limit until then.</summary>
    public void Clamp(long second)
    {
        foreach (var (edge, named) in _named.ToList())
            _named[edge] = named.ConvertAll(one => one.Gone > second ? one with { Gone = second } : one);
    }

    /// <summary>Forgets everything.</summary>
    public void Clear() => _named.Clear();

    /// <summary>Returns a row for each address, for a snapshot.</summary>
    public IEnumerable<JsonArray> ToRows() => _named.SelectMany(
        edge => edge.Value.Select(one => new JsonArray(edge.Key, one.Machine, one.Address.ToString(), one.Gone ?? 0)));

    public void Read(IEnumerable<JsonArray> rows)
    {
        foreach (var row in rows)
        {
            var address = AddressRange.Parse((string)row[2]!, out var error) ?? throw new FormatException(error);
            var (edge, gone) = ((ushort)row[0]!, (long)row[3]!);
            _named[edge] = _named.GetValueOrDefault(edge, []).Add(new((byte)row[1]!, address, gone == 0 ? null : gone));
        }
    }

    /// <summary>An address, the machine of the edge that has it, and since when it has it no more, in seconds since 1970 UTC.</summary>
    private sealed record Named(byte Machine, AddressRange Address, long? Gone);
}
