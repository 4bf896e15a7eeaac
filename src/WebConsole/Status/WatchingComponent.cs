using Microsoft.AspNetCore.Components;

namespace Massif.WebConsole;

/// <summary>A part of a page that shows the state of the domain and changes with it.</summary>
public abstract class WatchingComponent : ComponentBase, IDisposable
{
    [Inject]
    internal UserWatch Watch { get; set; } = null!;

    /// <summary>Gets what is known now.</summary>
    internal DomainNow Now => Watch.Now;

    /// <inheritdoc />
    public void Dispose()
    {
        Dispose(true);
        GC.SuppressFinalize(this);
    }

    /// <summary>Called for each change of what is known, on the thread of the page.</summary>
    protected virtual Task OnNewsAsync() => Task.CompletedTask;

    /// <inheritdoc />
    protected override void OnInitialized() => Watch.Changed += OnChanged;

    /// <summary>Ends the subscription.</summary>
    protected virtual void Dispose(bool disposing) => Watch.Changed -= OnChanged;

    private void OnChanged() => _ = InvokeAsync(async () =>
    {
        var news = OnNewsAsync();
        StateHasChanged(); // The news may lead to a question that takes long.
        if (news.IsCompletedSuccessfully) return;
        await news;
        StateHasChanged();
    });
}
