using System.Buffers;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Cli.Tests;

/// <summary>Which state a recovery takes by itself, and what it tells the operator who must choose (G3, G10).</summary>
public sealed class CoreStatesTests : ScriptedCores
{
    [Fact]
    public async Task The_newest_state_is_taken_if_two_cores_have_it()
    {
        var states = await ReadAsync(StateAt(7), StateAt(7), StateAt(9), StateAt(9));
        Assert.Equal(StateAt(9), states.Agreed()?.Bytes.ToArray());
        Assert.Empty(states.Notes(states.Agreed()!));
    }

    [Fact]
    public async Task If_one_core_has_more_the_operator_chooses_and_the_history_records_the_price()
    {
        var states = await ReadAsync(StateAt(9), StateAt(7), StateAt(7), StateAt(7));
        Assert.Null(states.Agreed());
        Assert.Contains("--state core1: restart from what core1 has.", states.Choices());
        Assert.Contains("--state core2: restart from what core2, core3 and core4 have.", states.Choices());
        Assert.Equal(["edge1: 2 batches not confirmed by f + 1 cores, only by core1"], states.Notes(states.Of("core1")!));
        Assert.StartsWith("edge1: 2 batches left out", Assert.Single(states.Notes(states.Of("core2")!)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_core_that_is_declared_compromised_confirms_nothing()
    {
        ServeBytes(RestartApi.State.Path, _ => StateAt(9));
        var states = await ReadAnswersAsync(Answer(1, StateAt(9)), Answer(2, StateAt(9)) with { IsExcluded = true });
        Assert.Null(states.Agreed());
        Assert.Equal(["core1"], states.OfVoters().Keys);
        Assert.Equal(["core2"], states.Wiped);
    }

    [Fact]
    public async Task A_state_that_does_not_match_its_hash_is_fetched_from_another_core()
    {
        ServeBytes(RestartApi.State.Path, core => StateAt(core == 1 ? 3UL : 9UL));
        var states = await ReadAnswersAsync(Answer(1, StateAt(9)), Answer(2, StateAt(9)));
        Assert.Equal(StateAt(9), states.Agreed()?.Bytes.ToArray());
    }

    [Fact]
    public async Task Without_a_readable_state_the_operator_is_sent_to_the_backup()
    {
        var states = await ReadAsync(StateAt(9)[..^1], StateAt(9)[..^1], "garbage"u8.ToArray());
        Assert.Null(states.Agreed());
        Assert.Equal(3, states.Lines().Count());
        Assert.Contains("massif domain restore", Assert.Single(states.Choices()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_state_that_names_an_unknown_edge_leaves_the_operator_the_choice()
    {
        var states = await ReadAsync(StateAt(9, source: 999), StateAt(7), StateAt(7), StateAt(7));
        Assert.Null(states.Agreed());
        Assert.Contains("--state core2: restart from what core2, core3 and core4 have.", states.Choices());
        Assert.Contains(states.Choices(), line => line.Contains("confirm 9 batches of node999", StringComparison.Ordinal));
    }

    private static CoreAnswer Answer(int core, byte[] state) =>
        new($"core{core}", new(Digest.Of(state).ToString(), Height: 5, Batches: 5, Waits: true, VotesLost: false), null, IsExcluded: false);

    /// <summary>Returns a state of the order with one stream, by default of edge1.</summary>
    private byte[] StateAt(ulong lastBatch, ushort? source = null)
    {
        var empty = new ArrayBufferWriter<byte>();
        new AgreedOrder(Domain.Quorums).Write(empty);
        using var state = new MemoryStream();
        using var writer = new BinaryWriter(state);
        writer.Write(empty.WrittenSpan[..^sizeof(ulong)]); // It ends with the number of streams.
        writer.Write(1UL);
        writer.Write(source ?? Domain.Find("edge1")!.Index.Value);
        writer.Write((byte)StreamClass.Bulk);
        writer.Write(1UL); // The incarnation.
        writer.Write(lastBatch);
        return state.ToArray();
    }

    private Task<CoreStates> ReadAsync(params byte[][] states)
    {
        ServeBytes(RestartApi.State.Path, core => states[core - 1]);
        return ReadAnswersAsync([.. states.Select((state, i) => Answer(i + 1, state))]);
    }

    private async Task<CoreStates> ReadAnswersAsync(params CoreAnswer[] answers)
    {
        using var client = new RestartClient(Open().Client);
        return await CoreStates.ReadAsync(Domain, client, answers, default);
    }
}
