using Massif.Client;

namespace Massif.Cli;

/// <summary>Shows on one line of a terminal that a search is still running, and how far it has come.</summary>
internal sealed class ProgressLine(TextWriter error)
{
    private const string Erase = "\r\e[K";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private string _progress = "";
    private bool _isShown;

    public async Task<SearchAnswer> SearchAsync(DomainSet domains, SearchRequest request, CancellationToken cancel)
    {
        if (Console.IsErrorRedirected) return await domains.SearchAsync(request, cancel);
        var search = domains.SearchAsync(request with { OnProgress = progress => Update(progress, request.OnProgress) }, cancel);
        while (await Task.WhenAny(search, Task.Delay(Interval, CancellationToken.None)) != search) Draw(isShown: true);
        Draw(isShown: false);
        return await search;
    }

    private void Update(SearchProgress progress, Action<SearchProgress>? print)
    {
        lock (_lock)
        {
            var wasShown = _isShown;
            Draw(isShown: false);
            print?.Invoke(progress);
            _progress = progress.Preview is null ? $" {progress.Text}" : $" {progress.Text}, {progress.Rows.Count()} found";
            Draw(wasShown);
        }
    }

    private void Draw(bool isShown)
    {
        lock (_lock)
        {
            if (isShown) error.Write($"{Erase}Searching...{_progress} (press Ctrl-C to cancel)");
            else if (_isShown) error.Write(Erase);
            _isShown = isShown;
        }
    }
}
