using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Commands;

/// <content>Snapshots.</content>
public sealed partial class CommandBook
{
    /// <inheritdoc />
    /// <remarks>
    /// Nothing between cuts until there was a command. The states of the edges are not written, only their indexes: they follow from the
    /// commands. In the middle of a cut there is also what it has changed so far, which gets an index at its end.
    /// </remarks>
    public void Snapshot(IBufferWriter<byte> destination)
    {
        ArgumentNullException.ThrowIfNull(destination);
        if (_change == 0 && !_isInCut) return;
        using var json = new Utf8JsonWriter(destination);
        json.WriteStartObject();
        json.WriteNumber("time", _time);
        json.WriteNumber("epoch", _epoch);
        json.WriteNumber("change", _change);
        json.WriteNumber("number", _number);
        json.WriteString("policy", _policy.ToString());
        json.WriteStartObject("seen");
        foreach (var (digest, seconds) in Level1Seen) json.WriteNumber(digest, seconds);
        json.WriteEndObject();
        json.WriteNumber("index", _edges.Index);
        json.WriteStartArray("edges");
        foreach (var (edge, state) in _edges.States)
        {
            json.WriteStartArray();
            json.WriteNumberValue(edge);
            json.WriteNumberValue(state.Index);
            json.WriteEndArray();
        }

        json.WriteEndArray();
        _addresses.Write(json);
        if (_isInCut)
        {
            json.WriteStartObject("changing");
            foreach (var (edge, targets) in _edges.Touched)
            {
                json.WriteStartArray(edge.ToString(CultureInfo.InvariantCulture));
                foreach (var target in targets) json.WriteStringValue(target);
                json.WriteEndArray();
            }

            json.WriteEndObject();
        }

        json.WriteStartArray("commands");
        foreach (var one in _byChange.Values) json.WriteRawValue(one.Stored.Span, skipInputValidation: true);
        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        Clear();
        try
        {
            if (!state.IsEmpty)
            {
                using var document = JsonDocument.Parse(state.ToArray());
                Read(document.RootElement);
            }
        }
        catch (Exception wrong) when (wrong is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new FormatException("The commands to edges cannot be read.", wrong);
        }

        Replaced?.Invoke();
    }

    private void Clear()
    {
        _commands.Clear();
        _byChange.Clear();
        _ends.Clear();
        _ordered.Clear();
        Level1Seen.Clear();
        _edges.Restore(0, []);
        _addresses.Clear();
        (_policy, _epoch, _time, _now, _change, _number) = (CommandPolicy.Default, 0, 0, default, 0, 0);
        (_automatic, _automaticOnDemand, _flows, _withoutEffect, _isInCut) = (0, 0, 0, 0, false);
    }

    private void Read(JsonElement state)
    {
        _time = state.GetProperty("time").GetInt64();
        _now = TimeOf(_time);
        _epoch = state.GetProperty("epoch").GetUInt32();
        _change = state.GetProperty("change").GetInt64();
        _number = state.GetProperty("number").GetInt64();
        var policy = $"do: policy\n{state.GetProperty("policy").GetString()}";
        _policy = CommandRequest.Parse(policy, new())?.Policy ?? throw new JsonException("This is no policy.");
        foreach (var one in state.GetProperty("seen").EnumerateObject()) Level1Seen.Add(one.Name, one.Value.GetInt64());
        foreach (var one in state.GetProperty("commands").EnumerateArray())
            Keep(CommandRecord.FromJson(one.GetRawText())?.Rendered() ?? throw new JsonException("This is no command."));
        var indexes = state.GetProperty("edges").EnumerateArray().Select(one => (Edge: one[0].GetUInt16(), Index: one[1].GetInt64()));
        _edges.Restore(
            state.GetProperty("index").GetInt64(),
            indexes.Select(one => (one.Edge, new CommandState(domain.Epoch, one.Index, CommandsOf(domain.Nodes[one.Edge].Id)))).ToList());
        if (state.TryGetProperty("addresses", out var addresses)) _addresses.Read(addresses); // Earlier versions have none.
        _isInCut = state.TryGetProperty("changing", out var changing);
        if (!_isInCut) return;
        foreach (var edge in changing.EnumerateObject())
        {
            foreach (var target in edge.Value.EnumerateArray())
                _edges.Touch(ushort.Parse(edge.Name, CultureInfo.InvariantCulture), target.GetString()!);
        }
    }

    private ImmutableSortedDictionary<string, EdgeCommand> CommandsOf(string edge)
    {
        var commands = ImmutableSortedDictionary.CreateBuilder<string, EdgeCommand>(StringComparer.Ordinal);
        foreach (var command in _commands.Values.Select(one => one.Command))
        {
            if (command.Edges.FirstOrDefault(place => place.Id == edge) is not { } place) continue;
            if (place.State is not (CommandStage.Sent or CommandStage.Active or CommandStage.Failed)) continue;
            var sent = ForEdge(command);
            commands.Add(sent.Target, sent with { IsConfirmed = sent.IsConfirmed || place.State != CommandStage.Sent });
        }

        return commands.ToImmutable();
    }
}
