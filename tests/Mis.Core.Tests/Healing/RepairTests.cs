using Massif.Archive;

namespace Massif.Mis.Core.Tests.Healing;

public sealed class RepairTests
{
    [Theory]
    [InlineData(5UL)] // Mixed channels.
    [InlineData(21UL)] // Columnar.
    [InlineData(59UL)] // Not compacted yet.
    public void A_changed_block_with_a_correct_checksum_is_found_and_replaced(ulong position)
    {
        using var history = new TestHistory();
        var whole = history.Core();
        var core = history.Core(
            change: Apart, alter: batch => batch.Position == position
                ? TestHistory.Place(position, TestHistory.BatchOf(position, "fake")) : batch);
        Assert.Empty(whole.Scrub());
        Assert.Contains($"position {position} ", core.Scrub()[0], StringComparison.Ordinal);
        core.Heal();
        Assert.Contains("fake", core.Search(), StringComparison.Ordinal); // Nothing is removed without a replacement.
        core.Heal(whole.Source);
        Assert.Equal(whole.Search(), core.Search());
        core.Reopen();
        Assert.Empty(core.Scrub());
        Assert.Equal(whole.Search(), core.Search());
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Flipped_bytes_and_truncated_or_deleted_files_are_repaired()
    {
        for (var seed = 0; seed < Tier.Cases(240); seed++)
        {
            var random = new Random(seed);
            using var history = new TestHistory();
            var (whole, core) = (history.Core(), history.Core(change: options => Apart(options) with { PackedFileBytes = 4_000 }));
            core.Reopen(whileClosed: () =>
            {
                var file = random.GetItems(Directory.GetFiles(core.Home, "0*").Order(StringComparer.Ordinal).ToArray(), 1)[0];
                var bytes = File.ReadAllBytes(file);
                bytes[random.Next(bytes.Length)] ^= 0x10;
                if (seed % 4 == 0) File.Delete(file);
                else File.WriteAllBytes(file, seed % 4 == 1 ? bytes[..random.Next(bytes.Length)] : bytes);
            });
            core.Scrub();
            core.Heal(whole.Source);
            Assert.True(whole.Search() == core.Search(), $"seed {seed}");
            Assert.Empty(core.Scrub());
        }
    }

    [Fact]
    public void A_search_that_meets_a_truncated_file_causes_its_repair()
    {
        using var history = new TestHistory();
        var (whole, core) = (history.Core(), history.Core());
        var path = Directory.GetFiles(core.Home, "*.events").Min(StringComparer.Ordinal)!;
        using (var file = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)) file.SetLength(100);
        Assert.ThrowsAny<IOException>(() => core.Search());
        for (var pass = 0; pass < 100 && core.Archive.Repair.CountDamaged(history.Clock.GetUtcNow()) > 0; pass++) core.Heal(whole.Source);
        Assert.Equal(whole.Search(), core.Search());
    }

    [Fact]
    public void A_damaged_new_block_does_not_stop_compaction_and_is_replaced_later()
    {
        using var history = new TestHistory();
        var whole = history.Core();
        var core = history.Core(change: options => Apart(options) with { FileBytes = long.MaxValue });
        var file = Directory.GetFiles(core.Home, "*.new").Single();
        using (var stream = new FileStream(file, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)) stream.Write(Bytes(stream));
        history.Clock.Advance(TimeSpan.FromDays(4));
        core.Tidy();
        Assert.Equal((false, 1), (File.Exists(file), core.Archive.Repair.CountDamaged(history.Clock.GetUtcNow())));
        core.Heal(whole.Source);
        Assert.Equal(whole.Search(), core.Search());

        static byte[] Bytes(FileStream stream)
        {
            stream.Position = 130;
            return "damage"u8.ToArray();
        }
    }

    [Theory]
    [InlineData("removed")]
    [InlineData("wiped")]
    [InlineData("unreachable")]
    public void The_files_of_a_lost_member_are_fetched_from_other_cores(string how)
    {
        using var history = new TestHistory();
        var whole = history.Core();
        var (member, core) = (new TestMember(whole.Home + "-member"), history.Core(position => position is > 20 and <= 30, Apart));
        core.Heal(history.Core().Source); // One file then lies in a hole of another.
        core.Reopen(options => options with { Members = member });
        for (var step = 0; step < 20; step++) core.Archive.Exchange(history.Clock.GetUtcNow().AddSeconds(step));
        core.Tidy();
        core.Heal(whole.Source);
        Assert.Equal((true, 0), (core.Archive.Range.MemberBytes > 0, whole.Requests.Count));

        if (how == "wiped") Array.ForEach(Directory.GetFiles(whole.Home + "-member"), File.Delete);
        member.Listed = how == "removed" ? [] : [new("m1", how == "wiped", false, 1)];
        for (var step = 0; step < 2; step++) core.Archive.Exchange(history.Clock.GetUtcNow().AddMinutes(1));
        if (how == "unreachable")
        {
            Assert.Empty(core.Scrub());
            core.Heal(whole.Source);
            Assert.Empty(whole.Requests);
            history.Clock.Advance(TimeSpan.FromMinutes(10));
        }

        core.Heal(whole.Source);
        Assert.Equal(0, core.Archive.Range.MemberBytes);
        Assert.Equal(whole.Search(), core.Search());
    }

    private static ArchiveOptions Apart(ArchiveOptions options) => options with { Channels = [new("payments", 30, null)] };
}
