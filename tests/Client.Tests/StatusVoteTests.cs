using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>Tests the comparison without a network. A report is written as <c>3:abc</c>: the digests after seqs 1 to 3.</summary>
public sealed class StatusVoteTests
{
    private static readonly ClientOptions Options = new(
        "test", 1, [.. Enumerable.Range(1, 4).Select(i => new ReplicaAddress($"core{i}", "127.0.0.1", i))], null!, "default");

    [Theory]
    // All equal; one behind; two behind: the result is the seq that f+1 replicas have.
    [InlineData("abc abc abc abc", 3, "agrees agrees agrees agrees")]
    [InlineData("abc abc abc ab", 3, "agrees agrees agrees behind")]
    [InlineData("abc abc ab a", 3, "agrees agrees behind behind")]
    // One replica is ahead of all. Its last batch cannot be confirmed, but this is no contradiction.
    [InlineData("abcd abc abc abc", 3, "agrees agrees agrees agrees")]
    // A Byzantine replica at the last seq, and one that is also behind.
    [InlineData("abc abc abc abx", 3, "agrees agrees agrees differs")]
    [InlineData("abc abc abc ax", 3, "agrees agrees agrees differs")]
    // One claims to be ahead, but has no digest at the compared seq.
    [InlineData("abc abc abc ......g", 3, "agrees agrees agrees differs")]
    // All replicas differ.
    [InlineData("a b c d", 0, "agrees agrees agrees agrees")]
    // One does not know the stream, and one is silent.
    [InlineData("ab ab - !", 2, "agrees agrees behind silent")]
    public void Replicas_are_compared_at_the_highest_seq_that_f_plus_1_have(string reports, int seq, string states)
    {
        var status = StatusVote.Count(Options, [.. reports.Split(' ').Select(Answer)]);
        Assert.Equal((ulong)seq, Assert.Single(status.Streams).Seq);
        Assert.Equal(states.Split(' '), status.Replicas.Select(replica => replica.State.ToString().ToLowerInvariant()));
        Assert.Equal(seq > 0, status.Agreed);
    }

    [Fact]
    public void A_stream_that_one_replica_invents_is_not_shown_and_makes_nobody_behind()
    {
        var liar = Report("ab", "invented");
        var status = StatusVote.Count(Options, [Answer("-"), Answer("-"), Answer("-"), (liar, ReplicaState.Agrees, null)]);
        Assert.Empty(status.Streams);
        Assert.True(status.Agreed);
    }

    [Fact]
    public void One_voice_per_replica_also_when_it_lists_a_stream_twice()
    {
        var liar = Report("x", "edge1");
        liar = liar with { Streams = [.. liar.Streams, .. liar.Streams] };
        var status = StatusVote.Count(Options, [Answer("a"), (liar, ReplicaState.Agrees, null), Answer("-"), Answer("-")]);
        Assert.Equal(0UL, Assert.Single(status.Streams).Seq);
    }

    [Fact]
    public void A_stream_that_waits_for_ever_is_an_error_when_f_plus_1_replicas_say_so()
    {
        var waits = Report("a", "edge1") with { StreamTroubles = ["events of edge1 wait"] };
        (ReplicaReport?, ReplicaState, string?) said = (waits, ReplicaState.Agrees, null);
        Assert.Null(StatusVote.Count(Options, [Answer("a"), said, Answer("a"), Answer("a")]).Error);
        var two = StatusVote.Count(Options, [Answer("a"), said, said, Answer("a")]);
        Assert.Equal((false, "events of edge1 wait"), (two.Agreed, two.Error));
    }

    [Fact]
    public void An_edge_that_does_not_block_is_a_warning_when_f_plus_1_replicas_say_so()
    {
        var told = Report("a", "edge1") with { EdgeTroubles = [new("edge1", "nft is missing")] };
        (ReplicaReport?, ReplicaState, string?) said = (told, ReplicaState.Agrees, null);
        Assert.Empty(StatusVote.Count(Options, [Answer("a"), said, Answer("a"), Answer("a")]).Warnings);
        var two = StatusVote.Count(Options, [Answer("a"), said, said, Answer("a")]);
        Assert.Equal(["edge1 cannot enforce blocks: nft is missing"], two.Warnings);
        Assert.True(two.Agreed);
    }

    [Fact]
    public void Other_rules_are_told()
    {
        var odd = Report("a", "edge1") with { RulesDigest = "other" };
        var status = StatusVote.Count(Options, [Answer("a"), Answer("a"), Answer("a"), (odd, ReplicaState.Agrees, null)]);
        Assert.Equal((ReplicaState.Differs, "has other rules"), (status.Replicas[3].State, status.Replicas[3].Note));
    }

    /// <summary>Batches are delivered, and no rule sees them: such a domain is not healthy.</summary>
    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void A_domain_whose_correlation_stands_still_is_not_agreed(int standing, bool agreed)
    {
        var still = Report("a", "edge1") with { OrderTrouble = "correlation is stalled" };
        var answers = Enumerable.Range(0, 4).Select(i => i < standing ? (still, ReplicaState.Agrees, null) : Answer("a"));
        Assert.Equal(agreed, StatusVote.Count(Options, [.. answers]).Agreed);
    }

    /// <summary>A letter per replica: what it says about agreement. One of f + 1 is correct; fewer may all be lying.</summary>
    [Theory]
    [InlineData("aa..", "a")]
    [InlineData("aaab", "a")]
    [InlineData("a...", null)]
    [InlineData("ab..", "new events cannot be agreed on, and the replicas give different reasons")]
    public void Why_new_events_cannot_be_agreed_on_is_what_f_plus_1_say(string said, string? error)
    {
        var answers = said.Select(letter => Report("a", "edge1") with { AgreementTrouble = letter == '.' ? null : letter.ToString() });
        var status = StatusVote.Count(Options, [.. answers.Select(report => (report, ReplicaState.Agrees, (string?)null))]);
        Assert.Equal((error, error is null), (status.Error, status.Agreed));
    }

    [Fact]
    public void A_long_text_cannot_fill_the_screen()
    {
        var liar = Report("a", "edge1") with { Version = "0.1.0", DiskTrouble = new('x', 1_000_000) };
        using var said = JsonSerializer.SerializeToDocument(liar, ClientJsonContext.Default.ReplicaReport);
        var report = ClientJsonContext.TryRead(said)!;
        Assert.Equal(("0.1.0", 4_000), (report.Version, report.DiskTrouble?.Length));
    }

    [Fact]
    public void A_warning_needs_f_plus_1_voices_too()
    {
        string[][] said = [["core4 lost its votes", "run rm -rf /", "run rm -rf /"], ["core4 lost its votes"], [], []];
        var answers = said.Select(warnings => (Report("a", "edge1") with { Warnings = warnings }, ReplicaState.Agrees, (string?)null));
        var status = StatusVote.Count(Options, [.. answers]);
        Assert.Equal(["core4 lost its votes"], status.Warnings);
        Assert.True(status.Agreed);
    }

    /// <summary>For each replica the seconds for which an output has written nothing although something waits.</summary>
    [Theory]
    [InlineData("61 61 0 0", false, true)]
    [InlineData("61 61 0 0", true, false)] // Paused.
    [InlineData("60 60 60 60", false, false)]
    [InlineData("9999 0 0 0", false, false)]
    [InlineData("9999 61 0 0", false, true)]
    public void An_output_that_stands_still_is_an_error_when_f_plus_1_say_so(string seconds, bool paused, bool isStuck)
    {
        var time = new DateTimeOffset(2026, 12, 18, 12, 1, 1, TimeSpan.Zero);
        var answers = seconds.Split(' ').Select(long.Parse).Select(stands => Report("a", "edge1") with
        {
            Time = time,
            Outputs =
            [
                new()
                {
                    Name = "archive", StandsSeconds = stands, Paused = paused, Trouble = "no room", GatewayIsLinked = true,
                },
            ],
        });
        var status = StatusVote.Count(Options, [.. answers.Select(report => (report, ReplicaState.Agrees, (string?)null))]);
        Assert.True(status.Agreed); // Events are agreed on and kept all the same.
        Assert.Equal(isStuck, Assert.Single(status.Outputs).IsStuck);
        Assert.Equal(
            isStuck
                ? "output archive has written nothing since 2026-12-18 12:00:00 UTC: no room. It resumes automatically once the cause is " +
                    "fixed. To pause it: massif output pause archive."
                : null,
            status.Error);
    }

    [Fact]
    public void Of_an_output_counts_what_f_plus_1_say()
    {
        (ulong Position, string? Error, bool IsLinked)[] said =
            [(900, "rm -rf", true), (7, "down", false), (6, "down", false), (5, null, true)];
        var answers = said.Select(one => new ReplicaReport
        {
            Outputs = [new() { Name = "archive", Position = one.Position, Trouble = one.Error, GatewayIsLinked = one.IsLinked }],
        }).ToList();
        answers[0] = answers[0] with { Outputs = [.. answers[0].Outputs, .. answers[0].Outputs, new() { Name = "invented" }] };
        var status = StatusVote.Count(Options, [.. answers.Select(report => (report, ReplicaState.Agrees, (string?)null))]);
        var output = Assert.Single(status.Outputs);
        Assert.Equal((7UL, "down", false), (output.Position, output.Trouble, output.GatewayIsLinked));
    }

    [Fact]
    public void One_core_decides_neither_the_reason_nor_the_start_of_a_stall_nor_the_gateway()
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(50);
        ReplicaReport Report(DateTimeOffset time, long seconds, string? error, string gateway = "gateway1") =>
            new() { Time = time, Outputs = [new() { Name = "archive", Gateway = gateway, StandsSeconds = seconds, Trouble = error }] };
        IReadOnlyList<OutputReport> Outputs(params ReplicaReport[] reports) =>
            StatusVote.Count(Options, [.. reports.Select(report => (report, ReplicaState.Agrees, (string?)null))]).Outputs;

        var output = Assert.Single(Outputs(Report(now.AddYears(-9), 61, "rm -rf"), Report(now, 62, "down"), Report(now, 60, null)));
        Assert.NotEqual("rm -rf", output.Trouble);
        Assert.Equal(now.AddSeconds(-62), output.StandsSince);
        Assert.Empty(Outputs(Report(now, 0, null, "invented"), Report(now, 0, null)));
    }

    private static (ReplicaReport? Report, ReplicaState State, string? Error) Answer(string text) =>
        text == "!" ? (null, ReplicaState.Silent, "no answer") : (Report(text, "edge1"), ReplicaState.Agrees, null);

    private static ReplicaReport Report(string chain, string edge) => chain == "-" ? new() : new()
    {
        Streams =
        [
            new()
            {
                Edge = edge,
                Incarnation = 7,
                Delivered = (ulong)chain.Length,
                Chain =
                [
                    .. chain.Select((digest, i) => new ChainReport((ulong)i + 1, digest.ToString()))
                        .Where(point => point.Digest != "."),
                ],
            },
        ],
    };
}
