namespace Massif.Ledger.Tests;

public sealed class EndorsementTests : IDisposable
{
    private static readonly LedgerDomain Domain = TestHolder.Domain;

    private readonly TestLedger _ledger = TestLedger.Of(250);
    private readonly TestHolder _first = new(), _second = new("holder2");
    private readonly TestWitness _server = new();

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
        _server.Dispose();
    }

    [Fact]
    public async Task Holders_and_a_witness_that_stop_at_different_sizes_meet_on_one_checkpoint()
    {
        var witness = NewWitness();
        await _first.FollowAsync(_ledger);
        _server.Logs.Add($"{_first.It.LogKey}");
        Assert.Null(await AskAsync(_first, witness));
        await _second.FollowAsync(_ledger.Grow(40));
        var policy = Policy.Parse(
            DomainPolicy.TextOf(Domain.Description, LedgerDomain.Origin, DomainPolicy.HoldersOf(Domain.Description), [witness.Key]));
        Assert.Null(policy.Check(await BestAsync(7, _first.Report(witness), _second.Report())));
        Assert.EndsWith("1 of the 2 required cosignatures of Holders", policy.Check(await BestAsync(7, _first.Report(witness))));
        Assert.EndsWith("required cosignatures of Witnesses", policy.Check(await BestAsync(7, _first.Report(), _second.Report())));
        Assert.Equal(290, (await BestAsync(250, _first.Report(witness), _second.Report())).Head.Size);
    }

    [Fact]
    public async Task A_report_is_bounded_and_cannot_be_altered_or_spoil_a_proof()
    {
        await _first.FollowAsync(_ledger.Grow(400));
        var (text, report) = (_first.It.SignReport([]), _first.Report());
        Assert.Equal(HolderReport.CheckpointsMax, report.Checkpoints.Count);
        Assert.Null(HolderReport.Open(text.Replace("holder1\",", "holder2\",", StringComparison.Ordinal), Domain.Description));
        Assert.Null(HolderReport.Open(text.Replace("files\":0", "files\":1", StringComparison.Ordinal), Domain.Description));
        using var admin = Domain.KeyOf("admin");
        Assert.Null(HolderReport.Open((report with { Holder = "admin" }).Sign(Domain.Description, admin), Domain.Description));

        var (core, own) = (Domain.CosignerKeyOf("core3"), Checkpoint.Parse(report.Checkpoints[^1])!);
        var spoiled = own with { Signatures = [.. own.Signatures, new(core.Name, core.Id, new byte[72])] };
        Assert.Null(Domain.Policy.Check(await BestAsync(7, report with { Witnesses = [$"{core}"], Checkpoints = [$"{spoiled}"] })));
    }

    [Fact]
    public async Task A_witness_gets_only_the_holders_signature_and_its_size_is_learned_from_a_conflict()
    {
        var witness = NewWitness();
        await _first.FollowAsync(_ledger);
        Assert.EndsWith($"add the log key {_first.It.LogKey}", await AskAsync(_first, witness));
        _server.Logs.Add($"{_first.It.LogKey}");
        foreach (var more in new[] { 0, 6, 0, 300 })
        {
            await _first.FollowAsync(_ledger.Grow(more));
            Assert.Null(await AskAsync(_first, witness));
        }

        await _first.RestartAsync();
        await _first.FollowAsync(_ledger.Grow(10));
        Assert.Null(await AskAsync(_first, NewWitness()));
        Assert.Equal([404, 200, 200, 200, 409, 200], _server.Calls.Select(call => call.Status));
        Assert.All(_server.Calls, call => Assert.Single(call.Request.Split('\n'), line => line.StartsWith('\u2014')));
        var published = Checkpoint.Parse(_first.ReadText("log/checkpoint"))!;
        Assert.Contains(published.Signatures, line => witness.Key.Verifies(line, _ledger.Tree.Head));
    }

    [Theory]
    [InlineData(300, "indicates a fork")]
    [InlineData(10, "larger tree, with 250 entries")]
    public async Task A_witness_rejects_a_holder_that_has_lost_its_state_and_follows_a_fork(int more, string error)
    {
        await _first.FollowAsync(_ledger);
        _server.Logs.Add($"{_first.It.LogKey}");
        await AskAsync(_first, NewWitness());
        using var again = new TestHolder();
        await again.FollowAsync(TestLedger.Of(100).Grow(more, "forged"));
        Assert.EndsWith(error, await AskAsync(again, NewWitness()));
    }

    [Theory]
    [InlineData(200, "", "no valid cosignature")]
    [InlineData(200, "\u2014 witness.example/w1 AAAAAAAA\n", "no valid cosignature")]
    [InlineData(409, "-1\n", "HTTP 409")]
    [InlineData(409, "7\n", "HTTP 409")]
    [InlineData(409, "", "indicates a fork")]
    [InlineData(500, "", "HTTP 500")]
    public async Task A_faulty_witness_adds_nothing(int status, string body, string error)
    {
        await _first.FollowAsync(_ledger);
        var before = _first.Files;
        _server.Lie = (status, body);
        Assert.Contains(error, await AskAsync(_first, NewWitness()), StringComparison.Ordinal);
        Assert.Equal(before, _first.Files);
    }

    [Theory]
    [InlineData("3600", 1)]
    [InlineData("Fri, 31 Dec 9999 00:00:00 GMT", 24)]
    [InlineData("Thu, 01 Jan 1970 00:00:00 GMT", 0)]
    [InlineData("soon", 0)]
    public async Task A_witness_can_ask_for_a_pause_of_up_to_a_day(string header, int hours)
    {
        var witness = NewWitness();
        await _first.FollowAsync(_ledger);
        (_server.Lie, _server.RetryAfter) = ((429, ""), header);
        Assert.EndsWith("--witness-every", await AskAsync(_first, witness));
        Assert.Equal(TimeSpan.FromHours(hours), witness.RetryAfter);
    }

    [Fact]
    public async Task The_last_cosignature_of_a_witness_stays_available_for_proofs()
    {
        var witness = NewWitness();
        await _first.FollowAsync(_ledger);
        _server.Logs.Add($"{_first.It.LogKey}");
        await AskAsync(_first, witness);
        await _first.FollowAsync(_ledger.Grow(400));
        Assert.Contains((await BestAsync(7, _first.Report(witness))).Signatures, witness.Key.IsNamedBy);
    }

    private Witness NewWitness() => Witness.Parse($"{_server.VerifierKey}@https://witness.example/a")!;

    private async Task<string?> AskAsync(TestHolder holder, Witness witness)
    {
        using var http = new HttpClient(_server, disposeHandler: false);
        return (await holder.It.AskAsync(http, [witness], default)).GetValueOrDefault(witness);
    }

    /// <summary>Returns the checkpoint that a client picks for a leaf, with the signatures of the cores.</summary>
    private async Task<Checkpoint> BestAsync(long index, params HolderReport[] reports)
    {
        var proof = await _ledger.ProveAsync(index, Domain.Sign(_ledger.Tree.Head, "core1", "core2"));
        var (head, cosignatures) = Endorsements.Covering(proof, reports, Domain.Description, null).First();
        return new(head, [.. Domain.Sign(head, "core1", "core2").Signatures, .. cosignatures]);
    }
}
