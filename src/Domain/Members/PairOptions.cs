using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>
/// One machine of an edge that has two, in <c>pair.yaml</c> beside its <c>node.yaml</c>. Everything else in the directory is the same on
/// both, but for the certificate and key with which they know each other.
/// </summary>
/// <param name="Machine">Which one it is: 1 or 2.</param>
/// <param name="Listen">Where it listens for the other one.</param>
/// <param name="Partner">The other one.</param>
/// <param name="IsAwaited">
/// Whether an event is acknowledged to its sender when it is durable on both; otherwise when it is on the one that received it.
/// </param>
public sealed record PairOptions(int Machine, HostPort Listen, MemberAddress Partner, bool IsAwaited)
{
    /// <summary>The names of the files.</summary>
    public const string FileName = "pair.yaml", CertificateName = "pair.pem", KeyName = "pair.key";

    /// <summary>Returns where the file of a node would be.</summary>
    public static string Beside(string nodeFile) => Path.Combine(Path.GetDirectoryName(Path.GetFullPath(nodeFile))!, FileName);

    /// <summary>Reads the file. If there is a mistake, returns null, and the errors have the reasons.</summary>
    public static PairOptions? Load(string file, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Load(file, errors) is not { } root) return null;
        var machine = (int)root.Integer("machine", 1, 2);
        var listen = root.Value<HostPort?>("listen", MemberAddress.PlaceOf, HostPort.Form);
        var durability = root.Enum<PairDurability>("durability", PairDurability.Pair);
        var map = root.Map("partner");
        var partner = map is null ? null : MemberAddress.Read(map);
        map?.End();
        root.End();
        if (partner is not null && listen == partner.Address) root.Error("listen", "is the same as the partner's address");
        return errors.Count == before ? new(machine, listen!.Value, partner!, durability == PairDurability.Pair) : null;
    }

    /// <summary>Reads the certificate and the key beside a <c>pair.yaml</c>. If that fails, returns null; the errors say why.</summary>
    public static X509Certificate2? LoadCertificate(string file, ConfigErrors errors) =>
        MemberOptions.LoadCertificate(file, errors, CertificateName, KeyName);

    /// <summary>Finds every mistake in the file, its certificate and its key.</summary>
    public static void Check(string file, ConfigErrors errors)
    {
        if (Load(file, errors) is not null) LoadCertificate(file, errors)?.Dispose();
    }

    /// <summary>Returns the text of the file.</summary>
    /// <param name="edge">The id of the edge.</param>
    public string ToYaml(string edge) => string.Concat(
        $"# {edge} has two machines; this is number {Machine}. Written by: massif domain add partner {edge}\n",
        $"machine: {Machine}\n",
        $"listen: {YamlText.Quoted(Listen.ToString())}\n",
        $"durability: {(IsAwaited ? "pair" : "own ")}   # acknowledge once stored on both machines (pair) or on this one (own)\n",
        $"partner: {Partner.ToYaml()}\n");
}

/// <summary>When a machine of a paired edge acknowledges an event.</summary>
public enum PairDurability : byte
{
    /// <summary>When it is durable on both machines, or at the cores.</summary>
    Pair,

    /// <summary>When it is durable on the machine that received it.</summary>
    Own,
}
