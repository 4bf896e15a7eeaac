using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Storage;

namespace Massif.Mis.Edge.Fleet;

/// <summary>Gives an edge's agent server its files, reports the inventory to the cores, and keeps it through a restart.</summary>
internal sealed class EdgeAgents
{
    private const int ReportSeconds = 5, IdleSeconds = 10, SaveSeconds = 60;

    private readonly FleetLink _link;
    private readonly AgentInventory _inventory;
    private readonly NodeConfig _first;
    private readonly string _file;

    public EdgeAgents(FleetLink link, AgentInventory inventory, NodeConfig config, Func<DomainDescription> current)
    {
        (_link, _inventory, _first, _file) = (link, inventory, config, Path.Combine(config.Options.DataDirectory, "inventory.json"));
        Server = new(link, inventory, config.Options.Id, DescriptionOf)
        {
            Installed = config.Domain,
            WhyNotServed = tenant => current().WhyNotServed(current()[config.Index], tenant),
            FindOwner = () => current().FindTenant(config.Self.Tenant),
        };
        link.IsActive = true;
        foreach (var one in (File.Exists(_file) ? ApiJson.TryRead<AgentContact[]>(File.ReadAllBytes(_file)) : null) ?? [])
        {
            inventory.Record(one.Status, one.IsEnrolled, one.Time);
            inventory.RecordPurge(one.Status.Name, one.PurgedBefore);
        }
    }

    public AgentServer Server { get; }

    /// <summary>Gets the service that writes the files. It is separate, so that reports continue while the disk is full.</summary>
    public Service Saving => new("inventory-file", async cancel =>
    {
        // Tokens can pin epoch 1, which is not in the chain, and domain.yaml may be replaced.
        if (_first.Domain.Epoch == 1 && _first.Domain.Has(Feature.Fleet)) AtomicFile.Write(FirstFile, DomainText.Of(_first.Domain));
        while (!cancel.IsCancellationRequested)
        {
            await Task.Delay(SaveSeconds * 1_000, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (_inventory.Contacts is var all && (all.Count > 0 || File.Exists(_file))) AtomicFile.Write(_file, ApiJson.Write(all), true);
        }
    })
    { ShowsInHealth = false };

    private string FirstFile => Path.Combine(_first.Options.DataDirectory, "first-domain.yaml");

    public Service Reporting(Func<ConfigurationStatus?> own) => new("inventory", async cancel =>
    {
        (uint? Epoch, ConfigurationStatus? Own) reported = default;
        using var timer = Beat.Every(Beat.Second);
        for (long second = 0, due = 0; !cancel.IsCancellationRequested; second++)
        {
            await Beat.PassAsync(timer, cancel);
            if (second % ReportSeconds == 0) Server.AllowRepeats();
            var current = (_link.View?.Certificate.Manifest.Epoch, own()); // The cores forget the reports when an epoch ends.
            if (second < due && current == reported) continue;
            reported = current;
            var report = _inventory.Report(reported.Own, DateTimeOffset.UtcNow.ToUnixTimeSeconds());
            _link.Report(report);
            due = second + (report.Agents.Count == 0 ? IdleSeconds : ReportSeconds + (report.Agents.Count / 2_000));
        }
    })
    { ShowsInHealth = false };

    private ReadOnlyMemory<byte>? DescriptionOf(uint epoch)
    {
        if (epoch > 1) return _first.Options.Descriptions.After(epoch - 1) ?? _link.DescriptionAfter(epoch - 1);
        return File.Exists(FirstFile) ? File.ReadAllBytes(FirstFile) : default(ReadOnlyMemory<byte>?);
    }
}
