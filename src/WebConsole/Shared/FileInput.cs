using Microsoft.AspNetCore.Components.Forms;
using Microsoft.AspNetCore.Components.Rendering;

namespace Massif.WebConsole.Shared;

/// <summary>
/// An <see cref="InputFile"/> that is disabled until it works. Its listener is added one round trip after the input appears,
/// and a file that is chosen before that would be ignored silently.
/// </summary>
public sealed class FileInput : InputFile
{
    private bool _isListening;

    /// <inheritdoc />
    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        AdditionalAttributes = new Dictionary<string, object>(AdditionalAttributes ?? new Dictionary<string, object>())
        {
            ["disabled"] = !_isListening,
        };
        base.BuildRenderTree(builder);
    }

    /// <inheritdoc />
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        if (!firstRender) return;
        _isListening = true;
        StateHasChanged();
    }
}
