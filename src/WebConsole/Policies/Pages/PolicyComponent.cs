using Microsoft.AspNetCore.Components;

namespace Massif.WebConsole.Policies.Pages;

/// <summary>A component that follows the response policy.</summary>
public abstract class PolicyComponent : WatchingComponent
{
    [Inject]
    internal UserPolicy Policies { get; set; } = null!;

    /// <inheritdoc />
    protected override Task OnInitializedAsync() => Policies.RefreshAsync();

    /// <inheritdoc />
    protected override Task OnNewsAsync() => Policies.RefreshAsync();
}
