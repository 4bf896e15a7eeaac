using System.Collections.Concurrent;
using Massif.Domain;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Stops or resumes the reading of a tenant's senders, or with <see cref="DomainTenant.All"/> of all senders.</summary>
internal readonly record struct TenantPause(string Tenant, bool IsPaused);

/// <summary>Makes the senders of paused tenants wait. Thread-safe.</summary>
internal sealed class TenantGates
{
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _paused = [];
    private readonly ConcurrentDictionary<long, string> _connections = []; // Those of served tenants.
    private readonly Lock _lock = new();
    private volatile bool _hasPaused;
    private bool _isReleased;

    /// <summary>Gets or sets the local inputs. Those that are added later belong to the owner of the edge.</summary>
    public IReadOnlyList<InputOptions> Inputs { get; set; } = [];

    /// <summary>
    /// Returns the tenant and the subject of a new connection. Only the input or the agent's enrollment decides.
    /// </summary>
    public static (string? Tenant, string? Subject) SenderOf(InputOptions? input, string? subject)
    {
        if (input is not RelpOptions { IsForEnrolled: true }) return (input?.Tenant, subject);
        var (tenant, own) = DomainTenant.Split(subject!); // This listener writes the subject itself, from the roster.
        return (tenant == DomainTenant.DefaultName ? null : tenant, own);
    }

    public void OnOpened(int input, long connection, string? subject)
    {
        if (SenderOf(Inputs.ElementAtOrDefault(input), subject).Tenant is { } tenant) _connections[connection] = tenant;
    }

    public void Forget(long connection) => _connections.TryRemove(connection, out _);

    /// <summary>Returns a task that completes when a connection may be read.</summary>
    public Task OfConnection(long connection) => _hasPaused ? Of(_connections.GetValueOrDefault(connection)) : Task.CompletedTask;

    /// <summary>Returns a task that completes when an input may pass on a message.</summary>
    public Task OfInput(int input) => _hasPaused ? Of(Inputs.ElementAtOrDefault(input)?.Tenant) : Task.CompletedTask;

    public void Apply(TenantPause change)
    {
        lock (_lock)
        {
            if (_isReleased) return;
            if (change.IsPaused) _paused.TryAdd(change.Tenant, new(TaskCreationOptions.RunContinuationsAsynchronously));
            else if (_paused.TryRemove(change.Tenant, out var gate)) gate.SetResult();
            _hasPaused = !_paused.IsEmpty;
        }
    }

    /// <summary>Ends all pauses for good, because the node stops.</summary>
    public void Release()
    {
        lock (_lock)
        {
            (_isReleased, _hasPaused) = (true, false);
            foreach (var gate in _paused.Values) gate.TrySetResult();
        }
    }

    private Task Of(string? tenant) =>
        _paused.TryGetValue(DomainTenant.All, out var gate) || _paused.TryGetValue(tenant ?? DomainTenant.DefaultName, out gate)
            ? gate.Task
            : Task.CompletedTask;
}
