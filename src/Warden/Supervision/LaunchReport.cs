using Massif.Contracts;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>Turns the result of <see cref="NodeLaunch.Prepare"/> into a warden's attestation.</summary>
internal static class LaunchReport
{
    /// <summary>Describes a node that was started.</summary>
    public static Attestation Started(NodeLaunch launch, uint keyEpoch, string? image)
    {
        var (list, signer) = (launch.Release.List, ReleaseKey.TextOf(launch.Release.Signer));
        var start = new AttestedStart(list.Version, list.Serial, list.Digest, signer, launch.ConfigurationDigest);
        return new(keyEpoch, start, Attestation.Clean(image), Attestation.Clean(string.Join("; ", launch.Warnings)));
    }

    /// <summary>Describes a start that was rejected.</summary>
    public static Attestation Rejected(IReadOnlyList<string> errors, uint keyEpoch, string? image) =>
        new(keyEpoch, null, Attestation.Clean(image), Attestation.Clean(string.Join("; ", errors)));
}
