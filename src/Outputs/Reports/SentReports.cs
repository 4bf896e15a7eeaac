using System.Text;
using Massif.Contracts;
using Massif.Outputs.Notifications.Mail;
using Massif.Storage;

namespace Massif.Outputs.Reports;

/// <summary>The last reports that a gateway has sent, so that it repeats none while the cores have not recorded them.</summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class SentReports(string directory)
{
    /// <summary>The name of the file in the data directory.</summary>
    public const string FileName = "sent-reports.jsonl";

    // Several times the most that the cores list as due at once.
    private const int MaxEntries = 1_024;

    private readonly string _path = Path.Combine(directory, FileName);
    private readonly Lock _gate = new();

    private List<ReportDelivery> Deliveries => field ??= Read();

    public ReportDelivery? Find(string id)
    {
        lock (_gate) return Deliveries.Find(delivery => delivery.Post.Id == id);
    }

    /// <summary>Adds a delivery, or replaces the one of its report.</summary>
    /// <exception cref="IOException">The file cannot be written. This process still remembers the report.</exception>
    public void Put(ReportDelivery delivery)
    {
        lock (_gate)
        {
            Deliveries.RemoveAll(one => one.Post.Id == delivery.Post.Id);
            Deliveries.Add(delivery);
            if (Deliveries.Count > MaxEntries) Deliveries.RemoveAt(0);
            AtomicFile.Write(_path, string.Concat(Deliveries.Select(one => ApiJson.Write(one) + "\n")));
        }
    }

    // A damaged line costs at most one repeated email, which has the same Message-ID.
    private List<ReportDelivery> Read() => File.Exists(_path) ? [.. File.ReadLines(_path).Select(Parse).OfType<ReportDelivery>()] : [];

    private static ReportDelivery? Parse(string line) => ApiJson.TryRead<ReportDelivery>(Encoding.UTF8.GetBytes(line));
}
