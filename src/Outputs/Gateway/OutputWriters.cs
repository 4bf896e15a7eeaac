using System.Collections.Concurrent;
using Massif.Contracts;
using Massif.Domain;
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
    : IOutputWriters, IAsyncDisposable
{
    private readonly Dictionary<uint, OutputWriter> _writers = [];
    private readonly Dictionary<uint, Task> _closing = [];
    private readonly ConcurrentDictionary<uint, (string Name, MailOutput Output)> _mail = []; // Reports read it on another thread.

    public bool HasMailOutput => !_mail.IsEmpty;

    /// <summary>Returns the output of a report; null if it is not open.</summary>
    public MailOutput? FindMailOutput(DueReport report) =>
        _mail.Values.FirstOrDefault(one => one.Name == DomainTenant.Qualify(report.Tenant, report.Definition.Output)).Output;

    /// <inheritdoc />
    public void Open(uint output, int run, OutputDefinition definition, OutputProgress progress)
    {
        Close(output);
        if (WhyUnusable(definition) is { } reason)
        {
            _ = post(HostInput.OfRequest(new Report(new(output, run, null, reason)))).AsTask();
            return;
        }

        var settings = OutputSettings.Of(definition);
        if (settings.Options is MailOptions mail) _mail[output] = (definition.QualifiedName, new(mail, LimitOf(definition)));

        // The earlier writer may still hold the file or connection.
        var before = _closing.GetValueOrDefault(output, Task.CompletedTask);
        _writers[output] = new(
            before, domain, definition, settings, progress, DirectoryOf(definition.Tenant), TimeProvider.System,
            expiry, logger,
            async (written, error) => await post(HostInput.OfRequest(new Report(new(output, run, written, error)))));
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
    }

    private string DirectoryOf(DomainTenant tenant) => tenant.IsDefault ? directory : Path.Combine(directory, "tenants", tenant.Name);

    private AddressLimit? LimitOf(OutputDefinition definition) =>
        definition.Tenant is { IsDefault: false } tenant && SharedGatewayRules.Apply(tenant, domain.Find(definition.Gateway)!)
            ? new(tenant.OutputNetworks)
            : null;

    private string? WhyUnusable(OutputDefinition definition)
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
}
