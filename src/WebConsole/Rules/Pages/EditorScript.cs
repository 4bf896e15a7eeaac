using Massif.WebConsole.Assets;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace Massif.WebConsole.Rules.Pages;

/// <summary>Calls <c>rule-editor.js</c> in the browser of one circuit.</summary>
internal sealed class EditorScript(IJSRuntime browser)
{
    /// <summary>The maximum size of a text.</summary>
    public const int KibMax = 512;

    private Task<IJSObjectReference>? _module;

    /// <summary>Calls a function. Does nothing if the browser is gone.</summary>
    public async Task CallAsync(string function, params object[] arguments)
    {
        try
        {
            await (await ImportAsync()).InvokeVoidAsync(function, arguments);
        }
        catch (Exception gone) when (gone is JSDisconnectedException or TaskCanceledException)
        {
            _module = null;
        }
    }

    /// <summary>Returns the text of a textarea; null if it is too large.</summary>
    /// <remarks>It is streamed because a Blazor message above 32 KiB, such as the event of a bound textarea, ends the circuit.</remarks>
    public async Task<string?> ReadAsync(ElementReference area)
    {
        await using var data = await (await ImportAsync()).InvokeAsync<IJSStreamReference>("read", area);
        if (data.Length - 1 > KibMax * 1024) return null;
        using var reader = new StreamReader(await data.OpenReadStreamAsync(data.Length));
        return (await reader.ReadToEndAsync())[1..];
    }

    private Task<IJSObjectReference> ImportAsync() =>
        _module ??= browser.InvokeAsync<IJSObjectReference>("import", AssetFiles.AddressOf("rule-editor.js")).AsTask();
}
