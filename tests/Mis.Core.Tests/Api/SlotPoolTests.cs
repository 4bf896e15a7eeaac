using Massif.Mis.Core.Api;

namespace Massif.Mis.Core.Tests;

/// <summary>How tenants and the provider share connections and live streams.</summary>
public sealed class SlotPoolTests
{
    private readonly SlotPool _pool = new(max: 16, reserved: 1);

    [Fact]
    public void Tenants_leave_a_quarter_to_the_provider_and_each_other_their_own()
    {
        var (flood, acme, provider) = (Client("tenant/flood"), Client("tenant/acme"), Client("operator/ann"));
        Assert.Equal([13, 4, 1], [TakeAll(flood), TakeAll(provider), TakeAll(acme)]);

        _pool.Release(acme);
        Assert.Equal([0, 0, 1], [TakeAll(flood), TakeAll(provider), TakeAll(acme)]);
        for (var i = 0; i < 13; i++) _pool.Release(flood);
        Assert.Equal([12, 1], [TakeAll(provider), TakeAll(flood)]);
    }

    private static ApiClient Client(string name) => new(name, new());

    private int TakeAll(ApiClient client) => Enumerable.Range(0, 100).Count(_ => _pool.TryTake(client));
}
