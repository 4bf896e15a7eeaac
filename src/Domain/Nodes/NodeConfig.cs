using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using PublicKey = NSec.Cryptography.PublicKey;

namespace Massif.Domain;

/// <summary>The complete configuration of a node, checked before any socket is opened.</summary>
public sealed class NodeConfig : IDisposable
{
    private NodeConfig(DomainDescription domain, NodeOptions options, DomainNode self, NodeIdentity identity, NodeKeys keys) =>
        (Domain, Options, Self, Identity, Keys) = (domain, options, self, identity, keys);

    /// <summary>Gets the domain.</summary>
    public DomainDescription Domain { get; }

    /// <summary>Gets the node's own settings.</summary>
    public NodeOptions Options { get; }

    /// <summary>Gets this node in the domain description.</summary>
    public DomainNode Self { get; }

    /// <summary>Gets this node's position in the domain.</summary>
    public NodeIndex Index => Self.Index;

    /// <summary>Gets the certificate, the private key and the CA.</summary>
    public NodeIdentity Identity { get; }

    /// <summary>Gets the private keys. This object owns them, so it must not be disposed before the node has stopped.</summary>
    public NodeKeys Keys { get; }

    private string? Text { get; init; }

    /// <summary>Finds every mistake in <c>node.yaml</c>, <c>domain.yaml</c>, the certificates and the files they name.</summary>
    /// <param name="nodeFile">Path of <c>node.yaml</c>.</param>
    /// <param name="edge">Reads the section of an edge.</param>
    /// <returns>All mistakes; empty if the node could start. The rules are checked by the rule loader.</returns>
    public static IReadOnlyList<ConfigError> Check(string nodeFile, EdgeSectionReader edge)
    {
        var (config, errors) = Load(nodeFile, edge);
        config?.Dispose();
        return errors;
    }

    /// <summary>Reads and checks everything. The configuration is null if and only if there are errors.</summary>
    /// <param name="nodeFile">Path of <c>node.yaml</c>.</param>
    /// <param name="edge">Reads the section of an edge.</param>
    public static (NodeConfig? Config, IReadOnlyList<ConfigError> Errors) Load(string nodeFile, EdgeSectionReader edge) =>
        LoadFor(nodeFile, edge, isRunning: false);

    private static (NodeConfig? Config, IReadOnlyList<ConfigError> Errors) LoadFor(
        string nodeFile, EdgeSectionReader edge, bool isRunning, string? text = null)
    {
        var errors = new ConfigErrors();
        text ??= YamlDocument.ReadText(nodeFile, errors);
        var map = text is null ? null : YamlDocument.Parse(nodeFile, text, errors);
        if (map is null) return (null, errors.Items);

        // Each part is checked as far as possible, so that a mistake in one part does not hide others.
        var options = NodeOptionsReader.Read(map, edge, errors);
        var roleIsKnown = errors.None;
        var (domain, domainErrors) = LoadDomain(options);
        errors.AddRange(domainErrors);
        var self = domain?.Find(options.Id);
        if (domain is not null && options.Id.Length > 0) CheckSelf(domain, self, options, map, roleIsKnown);
        if (domain is not null && !isRunning) CheckChannels(domain, options); // A running edge must not lose events for it.
        if (self is not null && !isRunning) CheckTenants(domain!, self, options);
        if (self is not null && !isRunning) Uplink.Check(options.Uplinks, domain!, self, map);
        if (domain?.Has(Feature.Topics) is false && !isRunning) RejectBroker(options, map);
        CheckFiles(options, map);
        // A running edge goes on with the one that it has read.
        if (options.Edge is not null && !isRunning && File.Exists(PairOptions.Beside(nodeFile)))
            PairOptions.Check(PairOptions.Beside(nodeFile), errors);
        var keyPath = KeyCredential.Resolve(options.KeyFile);
        var keyFile = Read(keyPath, errors, pem => KeyFile.Parse(keyPath, pem, errors));
        CheckMode(options.KeyFile, errors);
        var identity = LoadIdentity(options, keyFile?.Keys.Tls, errors);
        if (identity is not null && self is not null && CheckIdentity(domain!, self, identity, options, errors))
            CheckKeys(self, keyFile!, options, errors);
        if (errors.None) return (new(domain!, options, self!, identity!, keyFile!.Keys) { Text = text }, []);
        identity?.Dispose();
        keyFile?.Keys.Dispose();
        return (null, errors.Items);
    }

    /// <summary>
    /// Returns whether the files are those of a node that was removed or replaced, as it found out itself. The files of the new node may
    /// come later.
    /// </summary>
    /// <param name="nodeFile">Path of <c>node.yaml</c>.</param>
    /// <param name="edge">Reads the section of an edge.</param>
    public static bool WasReplaced(string nodeFile, EdgeSectionReader edge)
    {
        if (NodeOptions.Load(nodeFile, edge).Options is not { } options || options.Descriptions.Newest() is not { } newest) return false;
        var keyPath = KeyCredential.Resolve(options.KeyFile);
        if (DomainDescription.Load(newest).Domain is not { } domain || !File.Exists(keyPath)) return false;
        if (domain.Find(options.Id) is not { Role: not NodeRole.Retired } self) return true;
        if (KeyFile.Parse(keyPath, File.ReadAllText(keyPath), new()) is not { } file) return false;
        using var keys = file.Keys;
        return !keys.Public.Signature.Equals(self.EndToEndKeys.Signature);
    }

    /// <summary>Stores the description of the next epoch and returns the configuration of this node in it.</summary>
    /// <param name="next">The description.</param>
    /// <param name="edge">Reads the section of an edge.</param>
    /// <exception cref="NotInDomainException">The node was removed or replaced, or its files have mistakes now.</exception>
    /// <exception cref="IOException">The description cannot be stored.</exception>
    public NodeConfig ContinueWith(SignedText next, EdgeSectionReader edge)
    {
        Options.Descriptions.Store(next);
        var (config, errors) = LoadFor(Options.File, edge, isRunning: true, NodeOptions.IsPinned ? Text : null);
        if (config is not null) return config;
        var (domain, _) = DomainDescription.Parse(next.Text);
        var isGone = domain?.Find(Options.Id) is not { } self || !NextDomain.IsSame(Self, self);
        if (isGone && Renewal.CoreOf(next) == Options.Id)
            throw new NotInDomainException($"{Options.Id} was renewed; its warden starts the new instance");
        throw new NotInDomainException(isGone
            ? $"{Options.Id} is no longer part of the domain: it was removed or replaced. Shut it down permanently"
            : $"{Options.Id} cannot continue in the next epoch: {string.Join("; ", errors)}");
    }

    /// <summary>Stores the description of the next epoch, and returns this configuration with it. The two share their keys.</summary>
    /// <returns>Null if the node or its settings have changed; <see cref="ContinueWith"/> then reads them again.</returns>
    /// <exception cref="IOException">The description cannot be stored.</exception>
    public NodeConfig? ContinueUnchanged(SignedText next)
    {
        Options.Descriptions.Store(next);
        var (domain, _) = LoadDomain(Options);
        if (domain?.Epoch != Domain.Epoch + 1 || domain.Find(Options.Id) is not { } self || !NextDomain.IsSame(Self, self)) return null;
        if (!NodeOptions.IsPinned && YamlDocument.ReadText(Options.File, new()) != Text) return null;
        return new(domain, Options, self, Identity, Keys) { Text = Text };
    }

    /// <inheritdoc />
    public void Dispose()
    {
        Identity.Dispose();
        Keys.Dispose();
    }

    /// <summary>Reads the newest description: the one of the installation, or one that the node received since.</summary>
    public static (DomainDescription? Domain, IReadOnlyList<ConfigError> Errors) LoadDomain(NodeOptions options) =>
        LoadDomain(options.DomainFile, options.Descriptions);

    internal static (DomainDescription? Domain, IReadOnlyList<ConfigError> Errors) LoadDomain(string installed, DescriptionFiles stored)
    {
        var file = installed;
        var (domain, errors) = DomainDescription.Load(file);
        if (domain is not null && stored.Newest() is { } newest && DescriptionFiles.EpochOf(newest) > domain.Epoch)
            (domain, errors) = DomainDescription.Load(file = newest);
        return domain is not null && stored.CheckApproval(file, domain, installed) is { } reason
            ? (null, [new(file, 0, "", reason)])
            : (domain, errors);
    }

    private static void CheckSelf(DomainDescription domain, DomainNode? self, NodeOptions options, YamlMap map, bool roleIsKnown)
    {
        if (self is null)
        {
            var known = string.Join(", ", domain.Nodes.Select(node => node.Id).Take(12));
            map.Error("id", $"\"{options.Id}\" is not in {options.DomainFile}", known);
        }
        else if (roleIsKnown && self.Role != options.Role)
        {
            map.Error("role", $"is {YamlMap.Word(options.Role)}, but the domain lists \"{self.Id}\" as {YamlMap.Word(self.Role)}");
        }
    }

    private static void CheckChannels(DomainDescription domain, NodeOptions options)
    {
        if (options.Edge is not { } edge) return;
        var known = string.Join(", ", domain.Channels.Select(channel => channel.Name));
        var ledgers = domain.Channels.Where(channel => channel.Ledger).Select(channel => channel.Name).ToList();
        foreach (var (name, entry) in edge.Channels.Where(used => used.NeedsLedger && used.Name.Length > 0 && !ledgers.Contains(used.Name)))
        {
            entry.Error("channel", !domain.Has(Feature.InputChannels) ? Feature.InputChannels.UpgradeMessage()
                : domain.Channels.Any(channel => channel.Name == name) ? $"\"{name}\" needs ledger: true in domain.yaml"
                : $"\"{name}\" is not a channel of the domain; add it with: massif domain add channel {name} --ledger");
        }

        foreach (var (name, entry) in NamedChannel.Unknown(edge, domain).Where(used => !used.NeedsLedger))
            entry.Error("channel", $"\"{name}\" is not a channel of the domain; add it with: massif domain add channel {name}", known);
    }

    // An edge that has lost a tenant must still start for the others. It stops that tenant's inputs, and warns.
    private static void CheckTenants(DomainDescription domain, DomainNode self, NodeOptions options)
    {
        foreach (var (name, entry) in options.Edge?.Tenants ?? [])
        {
            var mayHaveServed = self.Tenant == DomainTenant.DefaultName && domain.Tenants.Any(tenant => tenant.Name == name);
            if (!mayHaveServed && domain.WhyNotServed(self, name) is { } reason) entry.Error("tenant", reason);
        }
    }

    private static void RejectBroker(NodeOptions options, YamlMap map)
    {
        var message = Feature.Topics.UpgradeMessage();
        if (options.Mqtt is not null) map.Error("mqtt", message);
        if (options.Edge is not null && map.Map("edge") is { } edge && edge.Has("gateways")) edge.Error("gateways", message);
    }

    private static void CheckFiles(NodeOptions options, YamlMap map)
    {
        if (File.Exists(options.DataDirectory)) map.Error("data", $"{options.DataDirectory} is a file, not a directory");
        else if (!Directory.Exists(options.DataDirectory) && !Directory.Exists(Path.GetDirectoryName(options.DataDirectory)))
            map.Error("data", $"neither {options.DataDirectory} nor its parent directory exists");
        if (options.Core is { RulesFile.Length: > 0 } core && !File.Exists(core.RulesFile))
            map.Map("core")?.Error("rules", $"{core.RulesFile} does not exist");
    }

    private static NodeIdentity? LoadIdentity(NodeOptions options, ECDsa? key, ConfigErrors errors)
    {
        var authority = Read(options.CaFile, errors, X509Certificate2.CreateFromPem);
        var certificate = Read(options.CertificateFile, errors, X509Certificate2.CreateFromPem);
        try
        {
            if (authority is not null && certificate is not null && key is not null)
                return new(certificate.CopyWithPrivateKey(key), authority);
        }
        catch (ArgumentException)
        {
            errors.Add(options.KeyFile, 0, "", $"does not match the certificate {options.CertificateFile}");
        }
        finally
        {
            certificate?.Dispose(); // The copy with the key is a separate object.
        }

        authority?.Dispose();
        return null;
    }

    private static T? Read<T>(string file, ConfigErrors errors, PemReader<T> read)
        where T : class
    {
        try
        {
            if (!KeyCredential.IsLocked(file)) return read(File.ReadAllText(file));
            errors.Add(file, 0, "", KeyCredential.Explain(file));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            errors.Add(file, 0, "", "does not exist");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.Add(file, 0, "", $"cannot be read: {e.Message}");
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or PlatformNotSupportedException)
        {
            // The text of the exception is not used, because it may quote the file, which may contain a key.
            errors.Add(file, 0, "", "has invalid contents", "a P-256 certificate in PEM format");
        }

        return null;
    }

    internal static void CheckMode(string keyFile, ConfigErrors errors)
    {
        if (KeyMode.Check(keyFile) is { } error) errors.Add(keyFile, 0, "", error, "mode 600 or 400");
    }

    private static bool CheckIdentity(
        DomainDescription domain, DomainNode self, NodeIdentity identity, NodeOptions options, ConfigErrors errors)
    {
        var (trust, certificate) = (new DomainTrust(domain, identity.Authority), identity.Certificate);
        var refusal = trust.CheckNode(certificate, isServer: true, out var node);
        if (refusal is { } reason) errors.Add(options.CertificateFile, 0, "", $"every peer would reject it: {reason.Text()}");
        else if (node != self) errors.Add(options.CertificateFile, 0, "", $"is the certificate of \"{node!.Id}\", not of \"{self.Id}\"");
        else if (domain.Authorities.Count == 0 && certificate.Issuer != certificate.Subject && !trust.IsSignedByAuthority(certificate))
            errors.Add(options.CaFile, 0, "", $"is not the CA that signed {options.CertificateFile}; operators would be rejected");
        return refusal is null && node == self;
    }

    private static void CheckKeys(DomainNode self, KeyFile file, NodeOptions options, ConfigErrors errors)
    {
        void Check(string key, int line, PublicKey own, PublicKey pinned)
        {
            if (own.Equals(pinned)) return;
            errors.Add(options.KeyFile, line, "", $"does not match the {key} of \"{self.Id}\" in {options.DomainFile}");
        }

        Check("agreement_key", file.AgreementLine, file.Keys.Public.Agreement, self.EndToEndKeys.Agreement);
        Check("signature_key", file.SignatureLine, file.Keys.Public.Signature, self.EndToEndKeys.Signature);
    }

    private delegate T? PemReader<out T>(ReadOnlySpan<char> pem);
}

/// <summary>The next epoch has no place for this node.</summary>
public sealed class NotInDomainException(string message) : Exception(message);
