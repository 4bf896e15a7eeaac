using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Contracts;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;
using Massif.Mis.Core.Tests.Healing;
using NSec.Cryptography;

namespace Massif.Mis.Core.Tests.Cold;

/// <summary>A core that has nothing gets the history back from the objects that lost cores have left.</summary>
public sealed class ColdAdopterTests : IDisposable
{
    private const string Origin = "massif/test/0";

    private static readonly Key Signer = Key.Create(SignatureAlgorithm.Ed25519);
    private static readonly ColdTimeline Timeline = new(
        "test", new Dictionary<string, ulong> { [Origin] = ulong.MaxValue },
        [new(0, new HashSet<string> { ColdSigning.TextOf(Signer.PublicKey) })]);

    private readonly TestHistory _history = new();
    private readonly string _store = Scratch.CreateDirectory("massif-cold-").FullName;

    private ColdOptions Options => new(new DirectoryStore(_store), () => [new byte[32]]) { Domain = "test" };

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public async Task Signatures_or_seals_bring_everything_back(bool isSigned, bool keepsApart)
    {
        var expected = Offload(isSigned, keepsApart).Search();
        if (isSigned) _history.ForgetSeals();
        var core = Core(keepsApart, lacks: position => position < TestHistory.Last);
        Assert.Equal([ColdVerdict.Adopted], (await AdoptAsync(core)).Distinct());
        Assert.Equal(expected, core.Search());
        Assert.Equal([ColdVerdict.Present], (await AdoptAsync(core)).Distinct());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_interrupted_adoption_is_completed_by_the_next(bool isSigned)
    {
        var expected = Offload(isSigned, keepsApart: true).Search();
        var core = Core(keepsApart: true, lacks: _ => true);
        await AdoptAsync(core, count: 9);
        core.Reopen();
        Assert.Equal([ColdVerdict.Adopted, ColdVerdict.Present], (await AdoptAsync(core)).Distinct().Order());
        Assert.Equal(expected, core.Search());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_channel_is_adopted_although_its_setting_was_put_back_only_later()
    {
        var expected = Offload(isSigned: true, keepsApart: true).Search();
        var core = Core(keepsApart: false, lacks: position => position < TestHistory.Last - 1);
        core.Reopen(options => options with { Channels = [new("payments", 30, null)] });
        Assert.All(await AdoptAsync(core), verdict => Assert.True(verdict is ColdVerdict.Adopted or ColdVerdict.Present));
        Assert.NotEmpty(core.Archive.Cold!.List("payments", TestHistory.Last));
        Assert.Equal(expected, core.Search());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_adoption_is_postponed_until_the_end_of_the_gap_is_sealed(bool isSigned)
    {
        Offload(isSigned, keepsApart: false);
        var core = Core(keepsApart: false, lacks: position => position < TestHistory.Last);
        await Assert.ThrowsAsync<IOException>(() => AdoptAsync(core, sealedUpTo: TestHistory.Last - 2));
        Assert.Equal([ColdVerdict.Adopted], (await AdoptAsync(core, sealedUpTo: TestHistory.Last - 1)).Distinct());
    }

    [Fact]
    public async Task The_key_alone_vouches_for_nothing()
    {
        Offload(isSigned: false, keepsApart: false, forges: true);
        var core = Core(keepsApart: false, lacks: _ => true);
        Assert.Equal([ColdVerdict.Abandoned], (await AdoptAsync(core)).Distinct());
        _history.ForgetSeals();
        Assert.Equal([ColdVerdict.Unvouched], (await AdoptAsync(core)).Distinct());
        Assert.Equal(0, core.Archive.Range.Events);
    }

    [Fact]
    public async Task Objects_beyond_the_retention_are_reported()
    {
        Offload(isSigned: true, keepsApart: false);
        var core = Core(keepsApart: false, lacks: position => position < TestHistory.Last - 1);
        core.Reopen(options => options with { Days = 1 });
        Assert.Contains(ColdVerdict.Expired, await AdoptAsync(core));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task What_has_expired_after_a_hold_is_no_loss_and_hides_no_held_event(bool keepsApart)
    {
        var core = CoreWithHold(keepsApart);

        // The batch at 21 stands for events that waited in a spool, so that their object is held.
        var verdicts = await AdoptAsync(core, skips: last => last is > 12 and < 30 and not (21 or 22));
        Assert.Equal([ColdVerdict.Adopted], verdicts.Distinct());
        Assert.Empty(core.Archive.Repair.FindGaps());
        Assert.False(core.Archive.Range.Expired.Overlaps("", 21, 21));
        Assert.Contains("line 1 of", core.Search(), StringComparison.Ordinal);

        // As if the store had not deleted them yet.
        Assert.Equal([ColdVerdict.Present, ColdVerdict.Expired], (await AdoptAsync(core)).Distinct());
    }

    [Theory]
    [InlineData(11)]
    [InlineData(37)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_lost_object_within_a_hold_or_the_retention_stays_a_gap(ulong lost)
    {
        var core = CoreWithHold(keepsApart: false);
        await AdoptAsync(core, skips: last => last is > 12 and < 30 || last == lost || last == lost + 1);
        Assert.InRange(Assert.Single(core.Archive.Repair.FindGaps()).Last, lost, lost + 1);
    }

    public void Dispose()
    {
        _history.Dispose();
        Directory.Delete(_store, recursive: true);
    }

    private ArchiveOptions Configure(ArchiveOptions options, bool keepsApart) =>
        options with { HasSegments = true, Cold = Options, Channels = keepsApart ? [new("payments", 30, null)] : [] };

    private TestCore Core(bool keepsApart, Func<ulong, bool> lacks) => _history.Core(lacks, options => Configure(options, keepsApart));

    /// <summary>Returns an empty core that holds the positions up to 12, and whose retention begins at 36.</summary>
    private TestCore CoreWithHold(bool keepsApart)
    {
        Offload(isSigned: true, keepsApart);
        var core = Core(keepsApart, lacks: position => position < TestHistory.Last);
        core.Reopen(options => options with { Days = 1, Channels = [.. options.Channels.Select(one => one with { Days = 1 })] });
        var start = _history.Clock.GetUtcNow().AddHours(-(double)TestHistory.Last);
        core.Archive.Held.Source = new OneHold(new(null, start, start.AddHours(12.5)));
        return core;
    }

    private TestCore Offload(bool isSigned, bool keepsApart, bool forges = false)
    {
        var core = _history.Core(
            change: options => Configure(options, keepsApart),
            alter: batch => forges ? TestHistory.Place(batch.Position, TestHistory.BatchOf(batch.Position, "forged")) : batch);
        var tier = core.Archive.Cold!;
        if (isSigned) tier.Signatures.Sign = (entry, _) => ColdSigning.Sign("test", Origin, "core1", Signer, entry);
        tier.Offload(TestHistory.Last);
        core.Tidy();
        for (var steps = 0; tier.Step(_history.Clock.GetUtcNow(), default); steps++) Assert.True(steps < 500);
        Assert.Equal(0, tier.Status.PendingBytes);
        return core;
    }

    /// <summary>Offers the newest objects as the command does.</summary>
    private async Task<List<ColdVerdict>> AdoptAsync(
        TestCore core, int count = int.MaxValue, ulong sealedUpTo = TestHistory.Last, Func<ulong, bool>? skips = null)
    {
        var adopter = new ColdAdopter(core.Archive, Fill, _history.Clock)
        {
            AwaitsSeal = (position, _) => Task.FromResult(position > sealedUpTo),
            ReadLedger = () => new(_history.Tree, new([_history])),
        };
        var inventory = new ColdInventory(Options);
        var found = await inventory.ScanAsync(default).Where(one => skips?.Invoke(one.Entry!.Last) != true)
            .Take(count).ToListAsync();
        var verdicts = (await adopter.AdoptAsync(found, Timeline, default)).ToList();
        for (var i = 0; i < found.Count; i++)
        {
            if (verdicts[i] != ColdVerdict.Unvouched) continue;
            var (span, copy) = inventory.OpenEvents().ReadCopies(found[i].Entry!, default).Single();
            verdicts[i] = await adopter.AddSealedAsync(span, copy, _history.Seals(), default);
        }

        return [.. verdicts.Where((_, i) => found[i].Entry!.Events > 0)];

        Task Fill(ArchiveSpan span, CopySource source, CancellationToken cancel)
        {
            core.Heal(source);
            return Task.CompletedTask;
        }
    }

    private sealed record OneHold(HeldPeriod Hold) : IArchiveHolds
    {
        public IReadOnlyList<HeldPeriod> Current => [Hold];

        public bool Confirm() => true;
    }
}
