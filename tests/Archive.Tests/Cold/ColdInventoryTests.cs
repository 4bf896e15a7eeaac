using System.Text;

namespace Massif.Archive.Tests;

/// <summary>What can be learned from a store with only its key.</summary>
public sealed class ColdInventoryTests : IDisposable
{
    private readonly MemoryStore _store = new();
    private readonly ColdCore _core;

    public ColdInventoryTests() => _core = new(_store);

    private IEnumerable<string> SignatureNames => _store.Objects.Keys.Where(ColdSignature.IsName);

    [Theory]
    [InlineData(100_000)]
    [InlineData(5)]
    public async Task Every_entry_is_rebuilt_from_its_name_and_table_in_the_order_of_time(int maxNames)
    {
        Offload(_core, signs: true);
        var found = await ScanAsync(new(Options()) { MaxNames = maxNames, ReadsAll = true });
        Assert.Equal(_core.Objects.Count, found.Count);
        Assert.Contains(found, one => one.Entry!.Channel == "payments");
        Assert.Equal(found.OrderByDescending(one => one.Entry!.Ordered), found);
        foreach (var entry in _core.Objects)
        {
            var own = found.Single(one => one.Name == entry.Name);
            Assert.Equal(entry, own.Entry! with { First = entry.First, Except = entry.Except, IsMixed = entry.IsMixed });
            Assert.Equal(entry.Unplaced(), Assert.Single(own.Signatures).Entry);
        }
    }

    [Fact]
    public async Task All_events_can_be_exported_and_copied()
    {
        Offload(_core, signs: false);
        var inventory = new ColdInventory(Options());
        var lines = new List<string>();
        var copied = 0;
        foreach (var entry in (await ScanAsync(inventory)).Select(one => one.Entry!))
        {
            inventory.OpenEvents().Export(entry, new(1, long.MaxValue), json => lines.Add(Encoding.UTF8.GetString(json)), default);
            copied += inventory.OpenEvents().ReadCopies(entry, default).SelectMany(one => one.Copy.Batches).Sum(one => one.Batch.Count);
        }

        Assert.Equal(60 * 12, lines.Distinct().Count());
        Assert.Equal(60 * 12, copied);
    }

    [Fact]
    public async Task Other_domains_other_keys_garbage_and_damage_are_told_apart()
    {
        _core.Configure(options => options with { Domain = "other" });
        Offload(_core, signs: true);
        var objects = _core.Objects;
        using var own = new ColdCore(_store);
        own.Configure(options => options with { Domain = "own" });
        Offload(own, signs: true);
        using var otherKey = new ColdCore(_store);
        otherKey.Configure(options => options with { Domain = "own", ReadKeys = () => [ColdCore.OtherKey] });
        Offload(otherKey, signs: true);
        var names = own.Objects.ConvertAll(entry => entry.Name);
        _store.Objects[names[0]][^20] ^= 1;
        _store.Objects[names[1]] = [.. _store.Objects[names[2]]];
        _store.Objects[names[3]] = new byte[500];
        _store.Objects.TryRemove(names[4], out _);
        _store.Objects["notes.txt"] = [];

        // Garbage under the first name of an object does not hide its intact copy.
        _store.Objects[$"{names[5][..^1]}1"] = _store.Objects[names[5]];
        _store.Objects[names[5]] = [1];

        var found = await ScanAsync(new(Options() with { Domain = "own" }) { ReadsAll = true });
        var kinds = found.ToLookup(one => one.Kind, one => one.Name);
        Assert.Equal(new[] { names[0], names[1], names[3], names[4] }.Order(), kinds[FoundKind.Unreadable].Order());
        Assert.Equal(names.Count - 4, kinds[FoundKind.Events].Count());
        Assert.Equal(objects.Count, kinds[FoundKind.OtherDomain].Count());
        Assert.Equal(objects.Count, kinds[FoundKind.OtherKey].Count());
        Assert.Equal(["notes.txt"], kinds[FoundKind.Foreign]);

        var ofBothDomains = await ScanAsync(new(Options()) { ReadsAll = true });
        Assert.Equal(objects.Count + names.Count - 4, ofBothDomains.Count(one => one.Entry is not null));
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public async Task A_million_names_of_another_key_are_reported_without_a_read()
    {
        Offload(_core, signs: false);
        var stem = _core.Objects[0].Stem[ColdKey.IdDigits..];
        var names = Tier.Cases(1_000_000, fast: 110_000); // More than an inventory holds at a time.
        _store.Unstored = Enumerable.Range(0, names).Select(i => FormattableString.Invariant($"{i:x16}{stem}0"));
        var counts = await new ColdInventory(Options()).ScanAsync(default).CountBy(found => found.Kind).ToDictionaryAsync();
        Assert.Equal((names, _core.Objects.Count), (counts[FoundKind.OtherKey], counts[FoundKind.Events]));
    }

    [Fact]
    public async Task Junk_does_not_crowd_out_the_signatures_of_known_keys()
    {
        Offload(_core, signs: true);
        var entry = _core.Objects[0];
        for (var i = 0; i < 500; i++)
        {
            SignAs(_core, FormattableString.Invariant($"junk{i}"));
            _core.Tier.Signatures.Store(entry, _core.Now, default);
        }

        var found = await ScanAsync(new(Options()) { IsKnown = signature => signature.Core == "core1" });
        var signatures = found.Single(one => one.Name == entry.Name).Signatures;
        Assert.Equal((64, "core1"), (signatures.Count, signatures[0].Core));
    }

    [Fact]
    public async Task A_core_that_has_read_a_signature_cannot_take_all_its_names()
    {
        Offload(_core, signs: true);
        var entry = _core.Objects[0];
        var signature = _core.Tier.Signatures.Sign!(entry.Unplaced(), default);
        for (var attempt = 0; attempt < 100; attempt++) _store.Objects[signature.NameAt(attempt)] = [1];
        _core.Tier.Signatures.Store(entry, _core.Now, default);
        Assert.Equal([signature], (await ScanAsync(new(Options()))).Single(one => one.Name == entry.Name).Signatures);
    }

    [Fact]
    public void The_last_name_of_one_object_does_not_reveal_that_of_the_next()
    {
        using var faulty = new ColdCore(new MemoryStore());
        Offload(faulty, signs: false);
        var entries = faulty.Objects;
        foreach (var entry in entries)
        {
            for (var copy = 0; copy < CopyNumbers.Shared; copy++) _store.Objects[entry.AsCopy(copy).Name] = [1];
        }

        Offload(_core, signs: false);
        Assert.Equal(entries.Count, _core.Objects.Select(entry => entry.Name[entry.Stem.Length..]).Distinct().Count());
    }

    [Fact]
    public async Task An_outage_is_not_taken_for_damage()
    {
        Offload(_core, signs: false);
        _store.IsDown = true;
        await Assert.ThrowsAsync<ColdStoreException>(() => ScanAsync(new(Options())));
    }

    [Fact]
    public async Task A_lost_object_is_a_hole_between_two_periods()
    {
        Offload(_core, signs: false);
        var lost = _core.Objects[1];
        _store.Objects.TryRemove(lost.Name, out _);
        var periods = new ColdPeriods();
        foreach (var found in await ScanAsync(new(Options()) { IsAscending = true })) periods.Add(ColdPeriod.Of(found.Entry!, null, false));
        Assert.Equal(["", "", "payments"], periods.All.Select(period => period.Channel));
        Assert.Equal((60 * 12) - lost.Events, periods.All.Sum(period => period.Events));
        Assert.Equal([(lost.First, lost.Last)], periods.FindHoles().Select(hole => (hole.First, hole.Last)));
    }

    [Fact]
    public async Task Signatures_are_locked_and_deleted_with_their_objects()
    {
        _core.Configure(options => options with { ObjectLock = true });
        Offload(_core, signs: true);
        Assert.Equal(_core.Objects.Count, SignatureNames.Count());
        Assert.All(_core.Objects, entry => Assert.Equal(
            _store.Locks[entry.Name], _store.Locks[SignatureNames.Single(name => name.StartsWith(entry.Stem, StringComparison.Ordinal))]));

        _core.Archive.Time.Pass(TimeSpan.FromDays(400));
        _core.Add(1);
        _core.Settle();
        await _core.Tier.SweepAsync([], _core.Now, default);
        Assert.Empty(_store.Objects);
    }

    [Fact]
    public async Task Objects_from_before_signatures_are_signed_once_and_adopted_ones_never()
    {
        Offload(_core, signs: false);
        Assert.Empty(SignatureNames);
        SignAs(_core, "core1");
        _core.Settle();
        Assert.Equal(_core.Objects.Count, SignatureNames.Count());

        _core.Configure(options => options);
        SignAs(_core, "renewed");
        _core.Settle();
        using var added = new ColdCore(_store);
        SignAs(added, "core2");
        await added.AdoptFromAsync(_core);
        added.Settle();
        Assert.Equal(_core.Objects.Count, SignatureNames.Count());
    }

    [Fact]
    public void Events_stay_local_until_their_object_is_signed()
    {
        _core.Tier.Signatures.Sign = (_, _) => throw new IOException("it cannot sign yet");
        _core.Add(60);
        Assert.Equal("it cannot sign yet", _core.Offload().Error);
        Assert.Empty(_core.Objects);
    }

    [Fact]
    public void A_restore_plan_takes_what_ends_after_the_backup_and_finds_the_holes_of_each_channel()
    {
        ColdObject[] vouched =
        [
            Entry("", 1, 8), Entry("", 9, 20), Entry("", 15, 20), Entry("", 31, 40), Entry("payments", 5, 25), Entry("debug", 41, 44),
        ];
        var plan = RestorePlan.Of(10, vouched);
        Assert.Equal([vouched[5], vouched[3], vouched[4], vouched[1]], plan.Objects);
        Assert.Equal(44UL, plan.LastPosition);
        Assert.Equal(
            [("", 21, 30), ("", 41, 44), ("debug", 21, 30), ("payments", 26, 44)],
            plan.Holes([]).Select(hole => (hole.Channel, (int)hole.First, (int)hole.Last)));
        Assert.False(plan.Lacks(vouched[2]));
        Assert.True(plan.Lacks(Entry("", 18, 22)));
        Assert.Equal(10UL, RestorePlan.Of(10, [vouched[0]]).LastPosition);

        static ColdObject Entry(string channel, ulong first, ulong last) =>
            new($"{first}", channel, first, last, 0, 0, 0, 1, 1, 1, 1, "") { Except = channel.Length == 0 ? "payments" : "" };
    }

    public void Dispose() => _core.Dispose();

    private static void SignAs(ColdCore core, string id) =>
        core.Tier.Signatures.Sign = (entry, _) => new("test", "massif/test/1", id, $"key-of-{id}", $"{id}-{entry.Hash}", entry);

    private static void Offload(ColdCore core, bool signs)
    {
        if (signs) SignAs(core, "core1");
        core.Add(60);
        Assert.Null(core.Offload().Error);
    }

    private static async Task<List<FoundObject>> ScanAsync(ColdInventory inventory) => await inventory.ScanAsync(default).ToListAsync();

    private ColdOptions Options() => new(_store, () => [ColdCore.Key]);
}
