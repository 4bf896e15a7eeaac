using System.Diagnostics.CodeAnalysis;
using Massif.Domain;

namespace Massif.Mis.Core.Api;

/// <summary>What one client uses of the API now.</summary>
/// <param name="name">Its name for people.</param>
/// <param name="limits">Limits.</param>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "It has no wait handle.")]
internal sealed class ApiClient(string name, CoreApiLimits limits)
{
    /// <summary>What precedes the ID in the name of a core.</summary>
    public const string CoreName = "core/";

    /// <summary>What precedes the name of a tenant in the name of its share.</summary>
    public const string TenantName = "tenant/";

    private const string OperatorName = $"{DomainTrust.OperatorRole}/";

    /// <summary>Gets its name for people.</summary>
    public string Name => name;

    /// <summary>Gets the id of the operator of the domain that it is; null for any other client.</summary>
    public string? Operator => name.StartsWith(OperatorName, StringComparison.Ordinal) ? name[OperatorName.Length..] : null;

    /// <summary>Gets the ID with which an operator or a console signs decisions; null for any other client.</summary>
    public string? Signer => name.Split('/') is [DomainTrust.ConsoleRole, var id] ? id : Operator;

    /// <summary>
    /// Gets whether it is a core. Only its own limits apply to a core, so that no other client can keep it from repairing itself.
    /// </summary>
    public bool IsCore => name.StartsWith(CoreName, StringComparison.Ordinal);

    /// <summary>Gets whether it is the warden of a node.</summary>
    public bool IsWarden => name.StartsWith($"{DomainTrust.WardenRole}/", StringComparison.Ordinal);

    /// <summary>Gets the ID of the gateway that it is; null for any other client.</summary>
    public string? Gateway => name.Split('/') is [DomainTrust.GatewayRole, var id] ? id : null;

    /// <summary>Gets whether it stands for all keys and users of a tenant.</summary>
    public bool IsTenant => name.StartsWith(TenantName, StringComparison.Ordinal);

    /// <summary>Gets the client whose limits apply: that of its tenant, or else itself.</summary>
    public ApiClient Share { get => field ?? this; init; }

    /// <summary>Gets or sets how many connections it has.</summary>
    public int Connections { get; set; }

    /// <summary>Gets its live streams.</summary>
    public UseCount Streams { get; } = new(limits.StreamsPerClientMax);

    /// <summary>Gets the bytes of its answers that wait to be read.</summary>
    public UseCount WaitingBytes { get; } = new(limits.AnswersWaitingBytesPerClientMax);

    /// <summary>Gets the turns in which its answers are made.</summary>
    public SemaphoreSlim Making { get; } = new(limits.AnswersPerClientAtOnce);
}

/// <summary>Counts what is in use, up to a limit. Safe for several threads.</summary>
/// <param name="max">The limit.</param>
internal sealed class UseCount(long max)
{
    private long _used;

    /// <summary>Takes so many; false, and nothing taken, when there are not so many left.</summary>
    public bool TryTake(long amount)
    {
        var used = Interlocked.Read(ref _used);
        while (used + amount <= max)
        {
            var now = Interlocked.CompareExchange(ref _used, used + amount, used);
            if (now == used) return true;
            used = now;
        }

        return false;
    }

    /// <summary>Gives back what was taken.</summary>
    public void Release(long amount) => Interlocked.Add(ref _used, -amount);
}
