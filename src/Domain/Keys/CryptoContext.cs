using System.Buffers.Binary;
using System.Text;

namespace Massif.Domain;

/// <summary>
/// The bytes that bind a key or a signature to one use, one domain, one epoch and certain nodes, so that it is invalid elsewhere.
/// </summary>
/// <remarks>
/// Every text and the data are preceded by their length (u32, little-endian), so different inputs always give different bytes. The
/// domain is identified by its name, not by its hash, because batches in a spool must remain valid after a constant was changed.
/// </remarks>
internal static class CryptoContext
{
    /// <summary>Returns use, domain name, epoch, ids of the nodes, and data.</summary>
    /// <param name="use">The purpose of the key or signature; different for each use.</param>
    /// <param name="domain">The domain, whose name and epoch are included.</param>
    /// <param name="nodes">The nodes in a fixed order: sender before receiver.</param>
    /// <param name="data">Further data to include.</param>
    /// <param name="everyEpoch">Whether the bytes are the same in every epoch; the epoch is then written as 0.</param>
    public static byte[] Of(
        string use, DomainDescription domain, ReadOnlySpan<NodeIndex> nodes, ReadOnlySpan<byte> data, bool everyEpoch = false)
    {
        var ids = new string[nodes.Length];
        for (var i = 0; i < ids.Length; i++) ids[i] = domain[nodes[i]].Id;
        return InEpoch(use, domain.Name, everyEpoch ? 0 : domain.Epoch, ids, data);
    }

    /// <summary>The same for an epoch whose description is not at hand.</summary>
    public static byte[] InEpoch(string use, string domain, uint epoch, ReadOnlySpan<string> nodes, ReadOnlySpan<byte> data)
    {
        var bytes = new List<byte>();
        AddText(bytes, use);
        AddText(bytes, domain);
        AddNumber(bytes, epoch);
        foreach (var node in nodes) AddText(bytes, node);
        AddNumber(bytes, (uint)data.Length);
        bytes.AddRange(data);
        return [.. bytes];
    }

    private static void AddText(List<byte> to, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        AddNumber(to, (uint)bytes.Length);
        to.AddRange(bytes);
    }

    private static void AddNumber(List<byte> to, uint number)
    {
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, number);
        to.AddRange(bytes);
    }
}
