using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole;

/// <summary>A page about people, which changes with what is known of them.</summary>
public abstract class TeamComponent : ComponentBase, IDisposable
{
    /// <summary>What a page says if <see cref="WasInterrupted"/>.</summary>
    protected const string Interrupted = "You had to sign in again, so nothing was changed. Repeat your change now.";

    /// <summary>Gets or sets the draft with which the user has come back from <see cref="MustSignInAgain"/>.</summary>
    [SupplyParameterFromQuery(Name = "interrupted")]
    public string? Interruption { get; set; }

    /// <summary>Gets whether a change was dropped because the user had to sign in again.</summary>
    protected bool WasInterrupted => Interruption is not null;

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
    /// <param name="draft">What the page gets back as <see cref="Interruption"/>. It is part of the URL.</param>
    protected bool MustSignInAgain(string draft = "-")
    {
        if (CurrentUser is SignedInPerson { Session: { } session } && Team!.Sessions.IsFresh(session)) return false;
        var page = $"{new Uri(Navigation.Uri).AbsolutePath}?interrupted={Uri.EscapeDataString(draft)}";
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
