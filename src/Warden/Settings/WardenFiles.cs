using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>What a warden's directory says about its next start. Reading it needs no key.</summary>
internal sealed class WardenFiles
{
    private readonly WardenOptions _options;

    public WardenFiles(string directory)
    {
        var errors = new ConfigErrors();
        _options = WardenOptions.Load(Path.Combine(directory, NewWarden.FileName), DriverKind.Systemd, errors)
            ?? throw new IOException(string.Join("; ", errors.Items));
        var (domain, invalid) = NodeConfig.LoadDomain(Path.Combine(Home, "domain.yaml"), new(_options.Data));
        Policy = (domain ?? throw new IOException(string.Join("; ", invalid))).Releases;
    }

    public string Home => _options.Home;

    public string NodeFile => _options.NodeFile;

    public string Release => _options.Release;

    public ReleasePolicy? Policy { get; }
}
