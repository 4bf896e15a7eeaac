namespace Massif.Mis.Core.Api;

/// <summary>The connections or live streams that all clients share. Cores do not count. Safe for several threads.</summary>
/// <remarks>Each tenant has a few slots that nobody else can take. All tenants together leave a quarter to the provider.</remarks>
/// <param name="max">The number of common slots.</param>
/// <param name="reserved">The further slots of each tenant.</param>
internal sealed class SlotPool(int max, int reserved)
{
    private readonly Dictionary<ApiClient, int> _byTenant = [];
    private int _used, _usedByTenants; // Of the common slots.

    /// <summary>Takes a slot for the <see cref="ApiClient.Share"/> of a client; false if none is left for it.</summary>
    public bool TryTake(ApiClient share)
    {
        if (share.IsCore) return true;
        lock (_byTenant)
        {
            var held = _byTenant.GetValueOrDefault(share);
            if (!share.IsTenant || held >= reserved)
            {
                if (_used >= max || (share.IsTenant && _usedByTenants >= max * 3 / 4)) return false;
                CountCommon(share, 1);
            }

            if (share.IsTenant) _byTenant[share] = held + 1;
            return true;
        }
    }

    /// <summary>Returns a slot.</summary>
    public void Release(ApiClient share)
    {
        if (share.IsCore) return;
        lock (_byTenant)
        {
            if (!share.IsTenant || --_byTenant[share] >= reserved) CountCommon(share, -1);
        }
    }

    private void CountCommon(ApiClient share, int slots)
    {
        _used += slots;
        if (share.IsTenant) _usedByTenants += slots;
    }
}
