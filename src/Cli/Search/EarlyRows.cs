using System.Text.Json;
using Massif.Client;

namespace Massif.Cli;

/// <summary>Delivers each event or row of one page once, as soon as it is confirmed.</summary>
internal sealed class EarlyRows(Action<JsonElement> deliver)
{
    public int Count { get; private set; }

    public void OnProgress(SearchProgress progress) => Add(progress.Rows);

    /// <summary>Delivers the new ones among the rows so far.</summary>
    public void Add(IEnumerable<JsonElement> rows)
    {
        foreach (var row in rows.Skip(Count))
        {
            deliver(row);
            Count++;
        }
    }
}
