using Massif.Archive;
using Massif.Mis.Core.Cold;

namespace Massif.Mis.Core.Tests.Cold;

public sealed class ColdPeersTests
{
    [Theory]
    [InlineData(3, 1, false)]
    [InlineData(2, 2, true)]
    [InlineData(1, 1, true)]
    [InlineData(0, 4, true)]
    public void An_object_is_intact_only_if_enough_cores_list_it_so(int intact, int damaged, bool isDamaged)
    {
        var name = $"{new string('0', 16)}-00000000/2026-01-01/1-00000000-{new string('0', 32)}-0";
        var entry = new ColdObject(name, "", 1, 2, 0, 0, 0, 1, 1, 1, 1, new('0', 64));
        var marked = ColdObject.Parse((entry with { IsDamaged = true }).ToLine())!;
        Assert.Equal(entry.Unplaced(), marked.Unplaced());
        var merged = ColdPeers.Merge(new(1), [.. Enumerable.Repeat(marked, damaged), .. Enumerable.Repeat(entry, intact)]);
        Assert.Equal(entry with { IsDamaged = isDamaged }, merged);
    }

    [Fact]
    public void A_core_with_empty_or_older_needs_holds_back_deletion()
    {
        var time = DateTimeOffset.UnixEpoch;
        Assert.True(HoldsBack([]));
        Assert.True(HoldsBack(new() { [""] = time, ["other"] = time.AddDays(-2) }));
        Assert.False(HoldsBack(new() { [""] = time.AddHours(-1), ["payments"] = time.AddDays(-60) }));

        bool HoldsBack(Dictionary<string, DateTimeOffset> needs) =>
            ColdPeers.HoldsBack(needs, new Dictionary<string, DateTimeOffset> { [""] = time, ["payments"] = time.AddDays(-60) });
    }
}
