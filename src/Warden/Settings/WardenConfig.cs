using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Warden;

/// <summary>The checked settings and keys of a warden.</summary>
/// <param name="Options">Its settings.</param>
/// <param name="Domain">The newest description on its disk when it started.</param>
/// <param name="Keys">Its private keys.</param>
/// <param name="Certificate">Its certificate with the key.</param>
internal sealed record WardenConfig(WardenOptions Options, DomainDescription Domain, NodeKeys Keys, X509Certificate2 Certificate)
    : IDisposable
{
    public string Id => Options.Id;

    public NodeRole Role => Domain.Find(Id)!.Role;

    public bool HasLostCore => Role == NodeRole.Core && !Directory.Exists(Options.NodeDirectory);

    public DescriptionFiles Descriptions => new(Options.Data, servesChain: false);

    /// <summary>Reads the directory of a warden; null if it has errors.</summary>
    public static WardenConfig? Load(string file, DriverKind defaultDriver, ConfigErrors errors)
    {
        if (WardenOptions.Load(file, defaultDriver, errors) is not { } options) return null;
        try
        {
            var (domain, domainErrors) = NodeConfig.LoadDomain(Path.Combine(options.Home, "domain.yaml"), new(options.Data));
            errors.AddRange(domainErrors);
            var keyFile = Path.Combine(options.Home, "key.pem");
            if (KeyCredential.IsLocked(keyFile)) errors.Add(keyFile, 0, "", KeyCredential.Explain(keyFile));
            NodeConfig.CheckMode(keyFile, errors);
            if (!errors.None || KeyFile.Parse(keyFile, File.ReadAllText(KeyCredential.Resolve(keyFile)), errors) is not { Keys: var keys })
                return null;
            // The cores trust the pinned key, so a certificate that is made at each start never needs the CA.
            using var certificate = CertificateForm.SelfSigned(
                keys.Tls, domain!.Name, DomainTrust.WardenRole, options.Id, TimeProvider.System.GetUtcNow());
            var config = new WardenConfig(options, domain, keys, certificate.CopyWithPrivateKey(keys.Tls));
            if (!config.BelongsTo(domain)) errors.Add(file, 0, "id", $"the domain has no warden of \"{options.Id}\" with {keyFile}");
            else if (config.Role == NodeRole.Core) CoreTemplate.Check(options, errors);
            if (errors.None) return config;
            config.Dispose();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            errors.Add(file, 0, "", error.Message);
        }

        return null;
    }

    /// <summary>Returns whether a description names this warden.</summary>
    public bool BelongsTo(DomainDescription domain) => domain.Find(Id)?.Warden?.EndToEndKeys == Keys.Public;

    public void Dispose()
    {
        Certificate.Dispose();
        Keys.Dispose();
    }
}
