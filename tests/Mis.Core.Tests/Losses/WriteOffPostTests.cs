using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Replicated.Losses;

namespace Massif.Mis.Core.Tests.Losses;

/// <summary>The posts in which a core says that it can read history again that was written off.</summary>
public sealed class WriteOffPostTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;
    private static readonly WriteOff Own = new(new("events", 1, 9, Start, Start.AddHours(1)), "gone", "operator", Start, 1);

    private readonly DomainDescription _domain = new DecisionRig(FeatureLevels.Newest, faults: 1).Domain;
    private readonly AgreedWriteOffs _writeOffs;

    public WriteOffPostTests() =>
        _writeOffs = new(_domain) { Current = new([Own, Own with { Loss = Own.Loss with { Tenant = "acme" } }], 1) };

    [Fact]
    public void Reading_a_range_of_one_tenant_does_not_end_the_write_off_of_the_same_range_in_another()
    {
        foreach (var core in (string[])["core1", "core2", "core3"]) _writeOffs.Apply(PostOf(core, AgreedWriteOffs.KeyOf(Own)), 0);
        Assert.Equal("acme", Assert.Single(_writeOffs.Current.WriteOffs).Loss.Tenant);
    }

    [Fact]
    public void Only_the_known_write_offs_in_a_post_are_kept_and_only_for_its_core()
    {
        _writeOffs.Apply(PostOf("core1", $"unknown {AgreedWriteOffs.KeyOf(Own)}"), 0);
        Assert.Equal([AgreedWriteOffs.KeyOf(Own)], _writeOffs.ReadableOn("core1"));
        Assert.Empty(_writeOffs.ReadableOn("core2"));
    }

    [Theory]
    [InlineData(AgreedWriteOffs.MaxPostLength, null)]
    [InlineData(AgreedWriteOffs.MaxPostLength + 1, RejectionCodes.Invalid)]
    public void A_post_is_limited_in_length(int length, string? code) =>
        Assert.Equal(code, _writeOffs.Check(PostOf("core1", new('x', length)), 0)?.Code);

    private Post PostOf(string core, string body) => new(_domain.Find(core)!, IsFromWarden: false, AgreedWriteOffs.PostTopic, body);
}
