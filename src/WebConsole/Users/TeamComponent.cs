using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole;

/// <summary>A page about people, which changes with what is known of them.</summary>
public abstract class TeamComponent : ComponentBase, IDisposable
{
    /// <summary>Gets the services of the page.</summary>
    [Inject]
    internal IServiceProvider Services { get; set; } = null!;

    /// <summary>Gets who looks at the page.</summary>
    [Inject]
    internal CurrentUser CurrentUser { get; set; } = null!;

    /// <summary>Gets the way to other pages.</summary>
    [Inject]
    protected NavigationManager Navigation { get; set; } = null!;

    /// <summary>Gets what is known; null in a console for one person.</summary>
    internal TeamParts? Team { get; private set; }

    /// <inheritdoc />
    public void Dispose()
    {
        Dispose(true);
        GC.SuppressFinalize(this);
    }

    /// <summary>
    /// Leads to the page to sign in, and back, if that was too long ago for something that lets people in. Returns whether it does.
    /// </summary>
    protected bool MustSignInAgain()
    {
        if (CurrentUser is SignedInPerson { Session: { } session } && Team!.Sessions.IsFresh(session)) return false;
        var page = new Uri(Navigation.Uri).AbsolutePath;
        Navigation.NavigateTo($"/sign-in?note=again&next={Uri.EscapeDataString(page)}", forceLoad: true);
        return true;
    }

    /// <inheritdoc />
    protected override void OnInitialized()
    {
        Team = Services.GetService<TeamParts>();
        if (Team is { } team) team.Changed += OnChanged;
    }

    /// <summary>Ends the subscription.</summary>
    protected virtual void Dispose(bool disposing)
    {
        if (Team is { } team) team.Changed -= OnChanged;
    }

    private void OnChanged() => _ = InvokeAsync(StateHasChanged);
}
