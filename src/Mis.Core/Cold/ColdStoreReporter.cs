using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Cold;

/// <summary>Describes the settings of a core's cold store without touching the store, which may hang. For any thread.</summary>
internal sealed class ColdStoreReporter(NodeOptions options, ArchiveSettings? effective)
{
    /// <summary>Returns the effective retention and store, with the fingerprint of the current key if that can be read.</summary>
    public DomainArchive? Keeps()
    {
        if (effective is not { Cold: { } cold, Kept: var kept }) return effective?.Kept;
        try
        {
            return kept with { Cold = cold.ToStore() with { Key = ColdKeys.FingerprintOf(cold.ReadKeys()[0]) } };
        }
        catch (IOException)
        {
            return kept; // The other report has the error.
        }
    }

    public ColdStoreReport? Report()
    {
        if (effective is not { Cold: { } cold } archive) return null;
        var endpoint = cold.Endpoint ?? EndpointIn("AWS_ENDPOINT_URL_S3") ?? EndpointIn("AWS_ENDPOINT_URL");
        var report = new ColdStoreReport
        {
            Store = cold.Directory is null && endpoint is not null ? $"{cold.Url} at {endpoint.Authority}" : cold.Url,
            ObjectLock = cold.ObjectLock,
            IsOwn = options.Core!.Archive!.Cold is not null,
            OnLocalDisk = cold.Directory is { } path && DeviceOf(path) is { } device
                && (device == DeviceOf(archive.Directory) || device == DeviceOf(options.DataDirectory)),
        };
        try
        {
            return report with { KeyId = Convert.ToHexStringLower(HMACSHA256.HashData(cold.ReadKeys()[0], "massif check"u8), 0, 4) };
        }
        catch (IOException failure)
        {
            return report with { KeyError = failure.Message };
        }
    }

    private static Uri? EndpointIn(string variable) => S3Syntax.EndpointOf(Environment.GetEnvironmentVariable(variable) ?? "");

    // Mount points do not identify a file system, because systemd makes one of each writable path.
    private static string? DeviceOf(string path) => !File.Exists("/proc/self/mountinfo") ? null : (
        from line in File.ReadLines("/proc/self/mountinfo")
        let fields = line.Split(' ')
        let mount = fields[4].Replace(@"\040", " ", StringComparison.Ordinal).TrimEnd('/')
        where $"{path}/".StartsWith($"{mount}/", StringComparison.Ordinal)
        orderby mount.Length
        select fields[2]).LastOrDefault();
}
