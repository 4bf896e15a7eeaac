using System.Text;
using Massif.Domain;

namespace Massif.Ledger.Tests;

public sealed class ErasureTests : IDisposable
{
    private const long Erased = 123;
    private const string Id = "alarm-123";

    private readonly TestLedger _ledger = TestLedger.Of(300);
    private readonly TestCopy _copy = new();

    public void Dispose() => _copy.Dispose();

    [Fact]
    public async Task An_erased_body_is_removed_from_every_file_and_is_not_fetched_again()
    {
        await _copy.FillAsync(_ledger);
        _copy.Files.SetAside("bodies/000");
        new SubjectIndex(_copy.Files).Summarize(0);
        Assert.Equal(["bodies/000", "damaged/bodies/000", "subjects/000"], Traces());
        _ledger.AddErasure(Erased);
        await _copy.FillAsync(_ledger);
        Assert.Empty(Traces());
        var reader = await _copy.OpenAsync(_ledger.Tree.Head);
        Assert.Equal([Erased], await reader.ReadErasedAsync(0, default));
        var missing = reader.ReadAsync(0, leaf => leaf.Commitment is not null, default).Where(entry => entry.Body is null);
        Assert.Equal([Erased], await missing.Select(entry => entry.Index).ToListAsync());
    }

    [Fact]
    public async Task An_erasure_that_names_a_tenant_spares_the_entries_of_others()
    {
        var (ofAcme, ofBeta) = (_ledger.Add(LeafKind.Alarm, [1], "@acme"), _ledger.Add(LeafKind.Alarm, [2], "@beta"));
        await _copy.FillAsync(_ledger);
        _ledger.Add(LeafKind.Erase, null, Leaf.FieldsOfErasure([Erased, ofAcme, ofBeta], "acme"));
        await _copy.FillAsync(_ledger);
        var reader = await _copy.OpenAsync(_ledger.Tree.Head);
        Assert.Equal([ofAcme], await reader.ReadErasedAsync(0, default));
        var missing = reader.ReadAsync(0, leaf => leaf.Commitment is not null, default).Where(entry => entry.Body is null);
        Assert.Equal([ofAcme], await missing.Select(entry => entry.Index).ToListAsync());
    }

    [Fact]
    public async Task A_new_copy_never_gets_an_erased_body()
    {
        _ledger.AddErasure(Erased);
        await _copy.FillAsync(_ledger);
        Assert.Empty(Traces());
    }

    [Fact]
    public async Task A_body_is_not_fetched_while_the_bundle_with_its_erasure_is_unreadable()
    {
        using var lagging = new TestCopy();
        await lagging.FillAsync(_ledger);
        _ledger.AddErasure(Erased);
        _ledger.Grow(300);
        Assert.NotEqual(0, await _copy.RepairFrom(lagging.Files).CheckAsync(_ledger.Tree, 0, default));
        Assert.Contains("log/tile/entries/000", _copy.Names);
        Assert.Empty(Traces());
    }

    [Fact]
    public async Task The_other_entries_can_still_be_proved_from_the_copy()
    {
        await _copy.FillAsync(_ledger);
        _ledger.AddErasure(Erased);
        await _copy.FillAsync(_ledger);
        var (domain, reader) = (new LedgerDomain(), await _copy.OpenAsync(_ledger.Tree.Head));
        foreach (var size in new long[] { 300, 301 })
        {
            var head = new TreeHead(LedgerDomain.Origin, size, await reader.Tree.HashAsync(new(0, size), default));
            foreach (var index in new[] { Erased - 1, Erased + 1, 298 })
            {
                var entry = await reader.ReadAsync(index, default);
                var (body, path) = (entry.Body!.Value, await reader.Tree.PathAsync(Merkle.InclusionRanges(index, size), default));
                var data = new ProofData(Encoding.ASCII.GetString(entry.Leaf.ToBytes()), body.Salted[..Body.SaltLength], body.Data);
                var proof = new Proof(data, index, path, domain.Sign(head, "core1", "core2")).WithChecksum();
                Assert.Equal($"alarm-{index}", ProofVerifier.Verify(proof, domain.Policy).Id);
            }
        }
    }

    [Theory]
    [InlineData("seals/000", true)]
    [InlineData("bodies/001", true)]
    [InlineData("bodies/001", false)]
    [InlineData("log/tile/entries/000", true)]
    [InlineData("log/tile/1/000.p/1", false)]
    public async Task A_body_that_was_in_the_wrong_file_leaves_no_trace(string other, bool isRepairedFirst)
    {
        await _copy.FillAsync(_ledger);
        _copy.Swap("bodies/000", other);
        if (isRepairedFirst) await _copy.FillAsync(_ledger);
        _ledger.AddErasure(Erased);
        await _copy.FillAsync(_ledger);
        Assert.Empty(Traces());
    }

    [Fact]
    public async Task The_summary_of_a_lost_file_is_removed()
    {
        await _copy.FillAsync(_ledger);
        new SubjectIndex(_copy.Files).Summarize(0);
        _copy.Files.Delete("bodies/000");
        await _copy.RepairFrom().EraseAsync(_ledger.Tree, [Erased], default);
        Assert.Empty(Traces());
    }

    [Fact]
    public async Task A_restored_backup_of_a_file_is_erased_again()
    {
        await _copy.FillAsync(_ledger);
        var (backup, repair) = (_copy.Files.Read("bodies/000")!, _copy.RepairFrom(_ledger));
        _ledger.AddErasure(Erased);
        await repair.CheckAsync(_ledger.Tree, 0, default);
        _copy.Files.Write("bodies/000", (byte[])[.. backup, 1]);
        await repair.CheckAsync(_ledger.Tree, 0, default);
        Assert.Empty(Traces());
    }

    [Theory]
    [InlineData(LeafKind.Epoch, "1", false)]
    [InlineData(LeafKind.Seal, "1", false)]
    [InlineData(LeafKind.Decision, DecisionKind.Domain, false)]
    [InlineData(LeafKind.Decision, Leaf.LedgerDecision, false)]
    [InlineData(LeafKind.Decision, DecisionKind.Rules, true)]
    public async Task What_establishes_trust_cannot_be_erased(string kind, string field, bool isErased)
    {
        var index = _ledger.Add(kind, [1], field);
        _ledger.AddErasure(index);
        await _copy.FillAsync(_ledger);
        Assert.Equal(isErased, (await (await _copy.OpenAsync(_ledger.Tree.Head)).ReadAsync(index, default)).Body is null);
    }

    /// <summary>Returns the files that have the alarm's ID, as text or in a compressed body.</summary>
    private List<string> Traces()
    {
        using var probe = new TestCopy();
        return _copy.Names.FindAll(name =>
        {
            var bytes = _copy.Files.Read(name)!;
            probe.Files.Write("bodies/000", bytes);
            return probe.Files.ReadBodies(0, ofSeals: false).Select(body => body.Data).Append(bytes)
                .Any(data => data.Span.IndexOf(Encoding.ASCII.GetBytes(Id)) >= 0);
        });
    }
}
