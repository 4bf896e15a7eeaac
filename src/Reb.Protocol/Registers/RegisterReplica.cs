namespace Massif.Reb.Protocol;

/// <summary>A replica's responses to gateways and other replicas: rules Q1, Q2 and Q11 of docs/internals/protocols/registers.md.</summary>
/// <param name="store">Its registers.</param>
/// <param name="gateways">The number of gateways, which have equal shares of the store.</param>
/// <param name="effects">The host.</param>
public sealed class RegisterReplica(RegisterStore store, int gateways, IRegisterReplicaEffects effects)
{
    /// <summary>How many signatures of one gateway are verified per second.</summary>
    public const int SignaturesPerSecond = 2_000;

    private const int BytesPerSecond = 8 * 1024 * 1024;
    private const int MessageBytes = 512; // Charged in addition to the data, which also limits the rate of small requests.

    private readonly Dictionary<ushort, RateCredit> _signatures = [];
    private readonly Dictionary<ushort, RateCredit> _gatewayBytes = [];
    private readonly Dictionary<ushort, RateCredit> _replicaBytes = [];

    /// <summary>Gets or sets whether the store has everything that this replica or its predecessor acknowledged (Q9).</summary>
    public bool IsReady { get; set; }

    /// <summary>Processes a gateway's request. Returns the response; null if the request is dropped.</summary>
    public RegisterResponse? OnRequest(ushort gateway, RegisterRequest request, Instant now, long wall)
    {
        if (!IsReady) return Drop(RegisterError.NotReady);
        var held = store.Find(request.Key);
        if (!Spend(_gatewayBytes, gateway, BytesPerSecond, CostOf(held), now)) return null;
        if (request.Value is not { } value) return new(request.Id, RegisterStatus.Read, held);
        if (value.Id == held?.Id) return new(request.Id, RegisterStatus.Stored);
        if (!value.IsAfter(held)) return new(request.Id, RegisterStatus.Higher, held);
        if (!effects.CanPersist || (held is null && !HasRoomFor(gateway)))
        {
            effects.Count(RegisterError.Full);
            return new(request.Id, RegisterStatus.Full);
        }

        if (!Spend(_signatures, gateway, SignaturesPerSecond, 1, now)) return null;
        if (value.Signer != gateway || !effects.Verify(value)) return Drop(RegisterError.BadSignature);
        effects.Persist(store.Put(value, wall));
        return new(request.Id, RegisterStatus.Stored);
    }

    /// <summary>Processes another replica's request. Returns the page; null if the request is dropped.</summary>
    public RegisterPage? OnPageRequest(ReplicaId from, RegisterPageRequest request, Instant now)
    {
        if (!Spend(_replicaBytes, from.Index, BytesPerSecond, MessageBytes, now)) return null;
        var values = store.PageAfter(request.After);
        return Spend(_replicaBytes, from.Index, BytesPerSecond, values.Sum(CostOf), now) ? new(request.Id, IsReady, values) : null;
    }

    private static int CostOf(SignedRegister? value) => MessageBytes + (value?.Value.Data.Length ?? 0);

    private bool HasRoomFor(ushort gateway) => store.Count < store.Capacity && store.CountOf(gateway) < store.Capacity / gateways;

    private bool Spend(Dictionary<ushort, RateCredit> credits, ushort sender, int perSecond, int cost, Instant now)
    {
        var credit = credits.GetValueOrDefault(sender, new(perSecond));
        credit.Refill(now);
        var isAllowed = credit.Left > 0;
        if (isAllowed) credit.Left -= cost;
        else effects.Count(RegisterError.RateLimit);
        credits[sender] = credit;
        return isAllowed;
    }

    private RegisterResponse? Drop(RegisterError error)
    {
        effects.Count(error);
        return null;
    }
}
