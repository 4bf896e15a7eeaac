using System.Text;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Keeps the last signed report of each holder for clients, across restarts. It is not replicated. Thread-safe.</summary>
/// <param name="domain">Names the holders.</param>
/// <param name="files">The core's copy, where each report is one file.</param>
internal sealed class HolderBoard(DomainDescription domain, LedgerFiles files)
{
    private readonly IReadOnlyList<DomainOperator> _holders = DomainPolicy.HoldersOf(domain);

    /// <summary>Returns the holder with an ID; null if there is none.</summary>
    public DomainOperator? Find(string? id) => _holders.FirstOrDefault(holder => holder.Id == id);

    /// <summary>Replaces the report of a holder. Returns false if it is malformed or lacks that holder's signature.</summary>
    public bool TryStore(DomainOperator holder, byte[] report)
    {
        if (HolderReport.Open(Encoding.UTF8.GetString(report), domain)?.Holder != holder.Id) return false;
        files.Write(NameOf(holder), report);
        return true;
    }

    /// <summary>Returns the reports of the current holders.</summary>
    public IReadOnlyList<string> ReadAll() =>
        [.. _holders.Select(holder => files.Read(NameOf(holder))).OfType<byte[]>().Select(bytes => Encoding.UTF8.GetString(bytes))];

    private static string NameOf(DomainOperator holder) => $"holders/{holder.Id}";
}
