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

    private readonly WardenLog _log = new(logger);

    private string NodeHome => $"/etc/massif/nodes/{id}";

    private string Data => Path.Combine(home, "data");

    private string RemovedFile => Path.Combine(Data, "removed");

    // In memory, so that it needs no space on the node's disk, and never describes a start before the last boot.
    private string ResultFile => $"/run/massif-start-{id}.json";

    /// <summary>Returns the unit that posts the attestations of a node.</summary>
    public static string UnitOf(string id) => $"massif-attest@{id}";

    /// <summary>Returns the file from which the node's unit gets the ID of its start.</summary>
    public static string VariablesOf(string id) => $"/run/massif-start-{id}.env";

    /// <summary>Returns whether the installation is intact, and has the result attested in the background.</summary>
    /// <exception cref="IOException">The result cannot be passed on.</exception>
    public async Task<bool> VerifyAsync()
    {
        File.Delete(VariablesOf(id));
        if (!Directory.Exists(home) || File.Exists(RemovedFile)) return true;
        // The cores refuse a warden that was removed, so it learns of that from its node.
        var (ofNode, _) = NodeConfig.LoadDomain(Path.Combine(NodeHome, "domain.yaml"), new(Path.Combine(NodeHome, "data")));
        if (ofNode is not null && ofNode.Find(id)?.StartWarden is null)
        {
            Retire();
            await Subprocess.CallAsync(new("systemctl", ["stop", "--no-block", UnitOf(id)]));
            return true;
        }

        var (list, differences) = ReleaseVerifier.VerifyInstalled(ReleaseSigner.RunningDirectory);
        List<string> errors = [.. differences, .. LaunchEnvironment.Current.FindPreloads()];
        var result = list is not null && errors.Count == 0
            ? new Attestation(0, new(list.Version, list.Serial, list.Digest, NoSigner, ConfigurationDigest()), null, null)
            : LaunchReport.Rejected(["the node runs anyway", .. errors], 0, null);
        if (errors.Count > 0) _log.Error("start_rejected", $"{id} starts without attestation: {string.Join("; ", errors)}");
        else AtomicFile.Write(VariablesOf(id), $"{StartIds.Variable}={new StartLog(Data, _log).Draw()}\n", isPrivate: true);
        AtomicFile.Write(ResultFile, ApiJson.Write(result), isPrivate: true);
        await Subprocess.CallAsync(new("systemctl", ["restart", "--no-block", UnitOf(id)]));
        return errors.Count == 0;
    }

    /// <summary>Posts the latest result. Returns once it is in the ledger, or the domain no longer lists this warden.</summary>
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
        var starts = new StartLog(Data, _log).Recent;
        for (var failures = 1; ; failures++)
        {
            await follower.CatchUpAsync(cancel);
            if (follower.Current.Find(id) is not { } node || node.StartWarden?.EndToEndKeys != keys.Public)
            {
                Retire();
                return;
            }

            using var client = follower.Connect();
            var poster = new Poster(client, follower.Current, Claim.NameOfWarden(id), keys.Signature);
            var rejection = (starts.Count > 0 ? await AttestClient.AnnounceAsync(poster, starts, cancel) : null)
                ?? await AttestClient.PostAsync(poster, result with { KeyEpoch = node.Since }, cancel);
            if (rejection is null) return;
            if (failures % FailuresPerWarning == 0)
                _log.Warn("not_attested", $"the start of {id} is not in the ledger yet: {rejection.Message}");
            await Task.Delay(Pause, cancel);
        }

        void Store(IReadOnlyList<ChainStep> steps)
        {
            foreach (var step in steps) descriptions.Store(step.Text);
        }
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
