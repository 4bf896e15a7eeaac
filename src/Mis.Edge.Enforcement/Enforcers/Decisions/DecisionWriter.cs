using System.Buffers.Binary;
using System.Net;
using System.Text.Json;
using Massif.Contracts;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>Writes lists of blocks as CrowdSec's local API does, piece by piece, so that an answer needs little memory.</summary>
/// <param name="response">The answer.</param>
/// <param name="filter">Which blocks are wanted.</param>
/// <param name="now">The present time.</param>
/// <param name="addressByAddress">Whether IPv4 networks are given as single addresses.</param>
internal sealed class DecisionWriter(HttpResponse response, DecisionFilter filter, DateTimeOffset now, bool addressByAddress)
    : IAsyncDisposable
{
    private const string Address = "Ip";
    private const string Network = "Range";
    private const int EntriesPerPiece = 256; // About 40 KB.

    private readonly Utf8JsonWriter _json = new(response.BodyWriter);
    private int _entries;

    /// <summary>Gets the writer, for what is around the lists.</summary>
    public Utf8JsonWriter Json => _json;

    /// <summary>Writes a list; null if it is empty.</summary>
    /// <returns>The decisions that were written in full.</returns>
    public Task<IReadOnlyList<Decision>> WriteAsync(IEnumerable<Decision> decisions, CancellationToken cancel) =>
        WriteAsync(decisions, [], cancel);

    /// <summary>Writes a list without the entries that other decisions also have; null if it is empty.</summary>
    /// <returns>The decisions that were written in full.</returns>
    public async Task<IReadOnlyList<Decision>> WriteAsync(
        IEnumerable<Decision> decisions, IEnumerable<Decision> except, CancellationToken cancel)
    {
        HashSet<(string Scope, string Value)>? excluded = null; // Most polls have nothing to write.
        var (isEmpty, written) = (true, new List<Decision>());
        foreach (var decision in decisions.Where(filter.Allows))
        {
            var (duration, scenario) = (Decision.DurationText(decision.Block.Until - now), decision.Scenario);
            var isComplete = true;
            excluded ??= [.. except.SelectMany(other => EntriesOf(other.Block.Range))];
            foreach (var (scope, value) in EntriesOf(decision.Block.Range))
            {
                if (!filter.Allows(scope, value) || excluded.Contains((scope, value)))
                {
                    isComplete = false;
                    continue;
                }

                if (isEmpty) _json.WriteStartArray();
                isEmpty = false;
                _json.WriteStartObject();
                _json.WriteString("duration"u8, duration);
                _json.WriteNumber("id"u8, decision.Id);
                _json.WriteString("origin"u8, Decision.Origin);
                _json.WriteString("scenario"u8, scenario);
                _json.WriteString("scope"u8, scope);
                _json.WriteString("type"u8, Decision.Type);
                _json.WriteString("value"u8, value);
                _json.WriteEndObject();
                if (++_entries % EntriesPerPiece == 0) await SendAsync(cancel);
            }

            if (isComplete) written.Add(decision);
        }

        if (isEmpty) _json.WriteNullValue();
        else _json.WriteEndArray();
        return written;
    }

    /// <summary>Sends what is written, and waits while the component does not read.</summary>
    /// <exception cref="IOException">The component has closed the connection.</exception>
    public async Task SendAsync(CancellationToken cancel)
    {
        await _json.FlushAsync(cancel);
        // The token of the request learns of it later, on another thread.
        if ((await response.BodyWriter.FlushAsync(cancel)).IsCompleted) throw new IOException("The component has closed the connection.");
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => _json.DisposeAsync();

    private IEnumerable<(string Scope, string Value)> EntriesOf(AddressRange range)
    {
        if (range.IsSingle) return [(Address, range.ToString())];
        return addressByAddress && !range.IsIPv6 ? Addresses(range) : [(Network, range.ToString())];
    }

    private static IEnumerable<(string Scope, string Value)> Addresses(AddressRange range)
    {
        var first = BinaryPrimitives.ReadUInt32BigEndian(range.First.GetAddressBytes());
        for (var i = 0u; i < Decision.EntriesOf(range); i++)
            yield return (Address, new IPAddress(BinaryPrimitives.ReverseEndianness(first + i)).ToString());
    }
}
