using Massif.Analysis.Exposure;
using Microsoft.AspNetCore.Components;

namespace Massif.WebConsole;

/// <summary>A component that loads results of the attack graph. A new load cancels the previous one.</summary>
public abstract class ExposureComponent : ComponentBase, IDisposable
{
    private CancellationTokenSource? _loading;

    [Inject]
    internal UserExposure Exposure { get; set; } = null!;

    /// <summary>Gets why the last load failed.</summary>
    protected string? Error { get; private set; }

    /// <inheritdoc />
    public void Dispose()
    {
        Cancel();
        GC.SuppressFinalize(this);
    }

    /// <summary>Loads the results, unless the visitor may not see them.</summary>
    protected async Task ReloadAsync()
    {
        Cancel();
        (_loading, Error) = (new(), null);
        var cancel = _loading.Token;
        try
        {
            if (Exposure.Refusal is null) await LoadAsync(cancel); // Blazor ignores a canceled task.
        }
        catch (Exception error) when (error is IOException or ScenarioException)
        {
            if (!cancel.IsCancellationRequested) Error = error.Message;
        }
    }

    /// <summary>Computes and stores the results.</summary>
    protected abstract Task LoadAsync(CancellationToken cancel);

    private void Cancel()
    {
        _loading?.Cancel();
        _loading?.Dispose();
        _loading = null;
    }
}
