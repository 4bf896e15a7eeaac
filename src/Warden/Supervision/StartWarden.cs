using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Warden;

/// <summary>Verifies and attests the starts of a node that runs in its own unit. It trusts the release that root has installed.</summary>
/// <remarks>It never stops a start: nobody has asked for it, and a library that is rolled out would stop all cores.</remarks>
internal sealed class StartWarden(string id, string home, ILogger logger)
{
    /// <summary>The signer in its attestations.</summary>
    public const string NoSigner = "none";

    private const int FailuresPerWarning = 12;

    // The cores wait two minutes for the announcement of a start.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    // Only a directory is listed that often. After a restore, the node is not watched until the warden has noticed.
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly WardenLog _log = new(logger);

    /// <summary>Gets the directory of its node.</summary>
    public string NodeHome { get; init; } = $"/etc/massif/nodes/{id}";

    /// <summary>Gets the program that it verifies.</summary>
    public string Installation { get; init; } = ReleaseSigner.RunningDirectory;

    /// <summary>Gets the file from which the node's unit gets the ID of its start.</summary>
    public string VariablesFile { get; init; } = VariablesOf(id);

    /// <summary>Gets the function that applies a verb of <c>systemctl</c> to the unit that posts the attestations.</summary>
    public Func<string, Task> ControlUnit { get; init; } =
        verb => Subprocess.CallAsync(new("systemctl", [verb, "--no-block", UnitOf(id)]));

    private string Data => Path.Combine(home, "data");

    private string NodeDomainFile => Path.Combine(NodeHome, "domain.yaml");

    private DescriptionFiles NodeDescriptions => new(Path.Combine(NodeHome, "data"));

    private string RemovedFile => Path.Combine(Data, "removed");

    // In memory, so that it needs no space on the node's disk, and never describes a start before the last boot.
    private string ResultFile => Path.ChangeExtension(VariablesFile, "json");

    /// <summary>Returns the unit that posts the attestations of a node.</summary>
    public static string UnitOf(string id) => $"massif-attest@{id}";

    /// <summary>Returns the <see cref="VariablesFile"/> of a node.</summary>
    public static string VariablesOf(string id) => $"/run/massif-start-{id}.env";

    /// <summary>Returns whether the installation is intact, and has the result attested in the background.</summary>
    /// <exception cref="IOException">The result cannot be passed on.</exception>
    public async Task<bool> VerifyAsync()
    {
        File.Delete(VariablesFile);
        if (!Directory.Exists(home) || File.Exists(RemovedFile)) return true;
        if (IsRemovedForNode())
        {
            Retire();
            await ControlUnit("stop");
            return true;
        }

        var (list, differences) = ReleaseVerifier.VerifyInstalled(Installation);
        List<string> errors = [.. differences, .. LaunchEnvironment.Current.FindPreloads()];
        var result = list is not null && errors.Count == 0
            ? new Attestation(0, new(list.Version, list.Serial, list.Digest, NoSigner, ConfigurationDigest()), null, null)
            : LaunchReport.Rejected(["the node runs anyway", .. errors], 0, null);
        if (errors.Count > 0) _log.Error("start_rejected", $"{id} starts without attestation: {string.Join("; ", errors)}");
        else AtomicFile.Write(VariablesFile, $"{StartIds.Variable}={new StartLog(Data, _log).Draw()}\n", isPrivate: true);
        AtomicFile.Write(ResultFile, ApiJson.Write(result), isPrivate: true);
        await ControlUnit("restart");
        return errors.Count == 0;
    }

    /// <summary>Posts the latest result, again in each epoch because a restore can lose it. Returns once it is removed.</summary>
    /// <exception cref="IOException">Its files cannot be read.</exception>
    public async Task AttestAsync(CancellationToken cancel)
    {
        if (!File.Exists(ResultFile)) return;
        var result = Attestation.Read(await File.ReadAllTextAsync(ResultFile, cancel)) ?? throw new IOException($"{ResultFile} is damaged");
        var descriptions = new DescriptionFiles(Data, servesChain: false);
        var (known, invalid) = NodeConfig.LoadDomain(Path.Combine(home, "domain.yaml"), new(Data));
        descriptions.KeepInstalled(known ?? throw new IOException(string.Join("; ", invalid)));
        using var keys = ReadKeys();
        using var own = CertificateForm.SelfSigned(keys.Tls, known.Name, DomainTrust.WardenRole, id, TimeProvider.System.GetUtcNow());
        using var certificate = own.CopyWithPrivateKey(keys.Tls);
        var follower = new DomainFollower(known, certificate) { Remember = Store };
        for (var failures = 0; ; await Task.Delay(failures == 0 ? PollInterval : Pause, cancel))
        {
            await follower.CatchUpAsync(cancel);
            var domain = follower.Current;
            if (domain.Find(id)?.StartWarden?.EndToEndKeys != keys.Public || IsRemovedForNode())
            {
                Retire();
                return;
            }

            var rejection = await PostAsync(follower, domain, keys, result, cancel);
            failures = rejection is null ? 0 : failures + 1;
            if (rejection is null) await WaitForLaterEpochAsync(domain.Epoch, cancel);
            else if (failures % FailuresPerWarning == 0)
                _log.Warn("not_attested", $"the start of {id} is not in the ledger yet: {rejection.Message}");
        }

        void Store(IReadOnlyList<ChainStep> steps)
        {
            foreach (var step in steps) descriptions.Store(step.Text);
        }
    }

    private async Task<Rejection?> PostAsync(
        DomainFollower follower, DomainDescription domain, NodeKeys keys, Attestation result, CancellationToken cancel)
    {
        using var client = follower.Connect();
        var poster = new Poster(client, domain, Claim.NameOfWarden(id), keys.Signature);
        var starts = new StartLog(Data, _log).Recent;
        if (starts.Count > 0 && await AttestClient.AnnounceAsync(poster, starts, cancel) is { } rejection) return rejection;
        return await AttestClient.PostAsync(poster, result with { KeyEpoch = domain.Find(id)!.Since }, cancel);
    }

    // It watches the node's files, so that idle wardens cause no requests to the cores.
    private async Task WaitForLaterEpochAsync(uint epoch, CancellationToken cancel)
    {
        DateTime? checkedVersion = null;
        while (DescriptionFiles.EpochOf(NodeDescriptions.Newest() ?? "") <= epoch)
        {
            // A node that finds a later epoch in its domain.yaml continues with that, and stores no description of it.
            var version = File.GetLastWriteTimeUtc(NodeDomainFile);
            if (version != checkedVersion && DomainDescription.Load(NodeDomainFile).Domain?.Epoch > epoch) return;
            checkedVersion = version;
            await Task.Delay(PollInterval, cancel);
        }
    }

    // The cores refuse a warden that was removed, so it learns of that from its node.
    private bool IsRemovedForNode()
    {
        var (ofNode, _) = NodeConfig.LoadDomain(NodeDomainFile, NodeDescriptions);
        return ofNode is not null && ofNode.Find(id)?.StartWarden is null;
    }

    private void Retire()
    {
        _log.Info("removed", $"this start warden of {id} was removed or replaced, and verifies no further starts");
        AtomicFile.Write(RemovedFile, "");
    }

    private NodeKeys ReadKeys()
    {
        var (file, errors) = (Path.Combine(home, StartWardenFiles.Key), new ConfigErrors());
        return KeyFile.Parse(file, File.ReadAllText(KeyCredential.Resolve(file)), errors) is { Keys: var keys }
            ? keys
            : throw new IOException(string.Join("; ", errors.Items));
    }

    private string ConfigurationDigest()
    {
        try
        {
            return new ConfigurationPins(Path.Combine(NodeHome, "node.yaml")).Digest;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return new('0', 2 * SHA256.HashSizeInBytes); // The node names the cause itself.
        }
    }
}
