using System.Collections.Concurrent;
using Massif.Broker;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Erasures;
using Massif.Outputs.Notifications.Mail;
using Massif.Reb.Kernel;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Gateway;

/// <summary>The writers of a running gateway.</summary>
/// <param name="domain">The domain.</param>
/// <param name="directory">The directory for refused records.</param>
/// <param name="expiry">The clock by which items have waited too long.</param>
/// <param name="logger">The log of the gateway.</param>
/// <param name="post">Posts an input to the host.</param>
internal sealed class OutputWriters(
    DomainDescription domain, string directory, ExpiryClockFile expiry, ILogger logger, Func<HostInput, ValueTask<bool>> post)
    : IOutputWriters, IOutputStores, IAsyncDisposable
{
    private readonly Dictionary<uint, OutputWriter> _writers = [];
    private readonly Dictionary<uint, Task> _closing = [];
    private readonly ConcurrentDictionary<uint, (string Name, MailOutput Output)> _mail = []; // Reports read it on another thread.
    private readonly Dictionary<uint, ushort> _tenants = []; // Of the outputs that have had a writer.
    private readonly CancellationTokenSource _stop = new();
    private volatile HashSet<ushort> _erasingTenants = [];
    private Task _erasing = Task.CompletedTask;
    private long _permittedUntil = long.MaxValue; // On the scale of Environment.TickCount64.

    public bool HasMailOutput => !_mail.IsEmpty;

    /// <summary>Returns the output of a report; null if it is not open.</summary>
    public MailOutput? FindMailOutput(DueReport report) =>
        _mail.Values.FirstOrDefault(one => one.Name == DomainTenant.Qualify(report.Tenant, report.Definition.Output)).Output;

    /// <inheritdoc />
    public void Open(uint output, int run, TenantOutput definition, OutputProgress progress)
    {
        Close(output);
        var tenant = _tenants[output] = definition.Tenant.Number;
        if (_erasingTenants.Contains(tenant)) return; // The host opens it again afterward.
        if (WhyUnusable(definition) is { } reason)
        {
            _ = post(HostInput.OfRequest(new Report(new(output, run, null, reason)))).AsTask();
            return;
        }

        var settings = OutputSettings.Of(definition);
        if (settings.Options is MailOptions mail) _mail[output] = (definition.QualifiedName, new(mail, LimitOf(definition)) { Run = run });

        // The earlier writer may still hold the file or connection.
        var before = _closing.GetValueOrDefault(output, Task.CompletedTask);
        _writers[output] = new(
            before, domain, definition, settings, progress, DirectoryOf(definition.Tenant), TimeProvider.System,
            expiry, logger,
            async (written, error) => await post(HostInput.OfRequest(new Report(new(output, run, written, error)))),
            () => Environment.TickCount64 < Volatile.Read(ref _permittedUntil) && !_erasingTenants.Contains(tenant));
    }

    /// <inheritdoc />
    public void Permit(TimeSpan time) => Volatile.Write(ref _permittedUntil, Environment.TickCount64 + (long)time.TotalMilliseconds);

    /// <inheritdoc />
    public void Erase(IReadOnlyDictionary<ushort, ErasedIds> erased)
    {
        _erasingTenants = [.. erased.Keys];
        var outputs = _tenants.Where(one => erased.ContainsKey(one.Value)).Select(one => one.Key).ToList();
        outputs.ForEach(Close);
        var closed = Task.WhenAll(outputs.Select(output => _closing.GetValueOrDefault(output, Task.CompletedTask)));
        var tenants = erased.Keys.Select(domain.TenantAt).OfType<DomainTenant>().ToList();
        _erasing = Task.Run(() => EraseAsync(closed, tenants, erased));
    }

    /// <summary>Continues with the nodes of the next epoch.</summary>
    public void ChangeDomain(DomainDescription next)
    {
        domain = next;
        foreach (var writer in _writers.Values) writer.ChangeDomain(next);
    }

    /// <inheritdoc />
    public void Write(uint output, in WriterItem item) => _writers.GetValueOrDefault(output)?.Write(item);

    /// <inheritdoc />
    public void Close(uint output)
    {
        _mail.TryRemove(output, out _);
        if (_writers.Remove(output, out var writer)) _closing[output] = writer.DisposeAsync().AsTask();
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var output in _writers.Keys.ToList()) Close(output);
        await Task.WhenAll(_closing.Values);
        await _stop.CancelAsync();
        await _erasing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task EraseAsync(Task closed, List<DomainTenant> tenants, IReadOnlyDictionary<ushort, ErasedIds> erased)
    {
        await closed;
        var counts = new Dictionary<string, ErasedRecords>();
        while (!tenants.TrueForAll(TryErase)) await Task.Delay(DestinationLink.PauseLongest, _stop.Token);
        await post(HostInput.OfRequest(new Erased(this, counts)));

        bool TryErase(DomainTenant tenant)
        {
            try
            {
                OutputFiles.Erase(DirectoryOf(tenant), erased[tenant.Number], TimeProvider.System.GetUtcNow(), (output, lost) =>
                {
                    var name = DomainTenant.Qualify(tenant.Name, output);
                    counts[name] = counts.GetValueOrDefault(name).Plus(lost);
                });
                return true;
            }
            catch (Exception failure) // Whatever it is, the erasure must not be confirmed, and the log must say why.
            {
                WriterLog.NotErased(logger, WriterLog.CauseOf(failure));
                return false;
            }
        }
    }

    private string DirectoryOf(DomainTenant tenant) => tenant.IsDefault ? directory : Path.Combine(directory, "tenants", tenant.Name);

    private AddressLimit? LimitOf(TenantOutput definition) =>
        definition.Tenant is { IsDefault: false } tenant && SharedGatewayRules.Apply(tenant, domain.Find(definition.Gateway)!)
            ? new(tenant.OutputNetworks)
            : null;

    private string? WhyUnusable(TenantOutput definition)
    {
        if (!definition.Tenant.IsDefault && SharedGatewayRules.Apply(definition.Tenant, domain.Find(definition.Gateway)!)
            && SharedGatewayRules.ErrorIn(definition, definition.Tenant, FeatureLevels.Newest) is { } forbidden)
        {
            return forbidden;
        }

        return OutputSettings.Knows(definition)
            ? null
            : "this gateway version does not support the destination or its settings; upgrade the gateway";
    }

    private sealed class Report(WriterReport report) : IHostRequest
    {
        public void Answer(object host) => ((GatewayHost)host).OnReport(report);
    }

    private sealed class Erased(OutputWriters writers, Dictionary<string, ErasedRecords> counts) : IHostRequest
    {
        public void Answer(object host)
        {
            writers._erasingTenants = [];
            ((GatewayHost)host).OnErased(counts);
        }
    }
}
