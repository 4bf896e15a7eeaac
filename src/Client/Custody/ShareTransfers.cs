using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Custody;
using Massif.Vault.Sharing;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Moves a key share between its custodian and a backup, sealed so that the core between them cannot read it (S15).</summary>
public static class ShareTransfers
{
    /// <summary>The response of a custodian that has stored its share.</summary>
    internal static readonly byte[] Stored = [1];

    /// <summary>Returns a signed request for the share of a core's custodian.</summary>
    public static ShareTransfer RequestExport(DomainDescription domain, string core, Key admin, Key reader) =>
        Sign(domain, core, admin, new(IsImport: false, Convert.ToBase64String(reader.PublicKey.Export(KeyBlobFormat.RawPublicKey)), ""));

    /// <summary>Returns a signed request that gives a share back to a core's custodian.</summary>
    public static ShareTransfer RequestImport(DomainDescription domain, DomainNode core, Key admin, byte[] secret)
    {
        var recipient = (core.Warden?.EndToEndKeys ?? core.EndToEndKeys).Agreement.Export(KeyBlobFormat.RawPublicKey);
        return Sign(domain, core.Id, admin, new(IsImport: true, Convert.ToBase64String(Seal(recipient, core.Id, secret)), ""));
    }

    /// <summary>Returns the share of a core in a box; null unless it matches the commitments of the key.</summary>
    public static KeyShare? Open(SharedKey key, string core, Key recipient, ReadOnlySpan<byte> box)
    {
        var index = key.Round.Custodians.Select(one => one.Core).ToList().IndexOf(core);
        return SealedBox.Open(recipient, box, ContextOf(core)) is { } secret && new KeyShare(key, index, secret) is var share
            && share.IsValid()
                ? share
                : null;
    }

    /// <summary>Returns the value of a request; null unless an administrator signed it for this custodian and epoch.</summary>
    internal static byte[]? Verify(DomainDescription domain, string core, ShareTransfer request)
    {
        var value = new byte[request.Value.Length];
        return BackupSignatures.Share.FindAdmin(domain, request.TextFor(core, domain.Epoch), request.Signature) is not null
            && Convert.TryFromBase64String(request.Value, value, out var length)
                ? value[..length]
                : null;
    }

    internal static byte[] Seal(byte[] recipient, string core, byte[] secret) =>
        SealedBox.Seal(recipient, secret, ContextOf(core), RandomNumberGenerator.GetBytes(32));

    private static ShareTransfer Sign(DomainDescription domain, string core, Key admin, ShareTransfer request) =>
        request with { Signature = BackupSignatures.Share.Sign(admin, domain.Name, request.TextFor(core, domain.Epoch)) };

    private static byte[] ContextOf(string core) => Encoding.UTF8.GetBytes($"massif share of {core}");
}
