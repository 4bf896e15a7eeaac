using System.Text;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Outputs.Reports;

/// <summary>The last reports that a gateway has finished with, so that it repeats none while the cores have not recorded them.</summary>
internal sealed class SentReports
{
    /// <summary>The name of the file in the data directory.</summary>
    public const string FileName = "sent-reports.jsonl";

    // Several times the most that the cores list as due at once.
    private const int MaxEntries = 1_024;

    private readonly string _path;
    private readonly List<ReportPost> _posts;

    /// <summary>Reads the file. A damaged line costs at most one repeated email, which has the same Message-ID.</summary>
    public SentReports(string directory)
    {
        _path = Path.Combine(directory, FileName);
        _posts = File.Exists(_path) ? [.. File.ReadLines(_path, Encoding.UTF8).Select(ReportPost.Read).OfType<ReportPost>()] : [];
    }

    public ReportPost? Find(string id) => _posts.Find(post => post.Id == id);

    /// <exception cref="IOException">The file cannot be written. This process still remembers the report.</exception>
    public void Add(ReportPost post)
    {
        _posts.Add(post);
        if (_posts.Count > MaxEntries) _posts.RemoveAt(0);
        AtomicFile.Write(_path, string.Concat(_posts.Select(one => ApiJson.Write(one) + "\n")));
    }
}
