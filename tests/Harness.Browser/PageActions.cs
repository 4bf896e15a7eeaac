using System.Text.RegularExpressions;
using System.Web;
using Microsoft.Playwright;

namespace Massif.Tests.Support;

/// <summary>
/// What tests need besides Playwright's actions and its <c>Expect</c>. A page changes at any time, so nothing here returns a
/// value without waiting for a condition on it.
/// </summary>
public static class PageActions
{
    /// <summary>Runs a script for its effect.</summary>
    public static Task RunAsync(this IPage page, string script, object? argument = null) => page.EvaluateAsync(script, argument);

    /// <summary>Runs a function of the element for its effect.</summary>
    public static Task RunAsync(this ILocator element, string script, object? argument = null) =>
        element.EvaluateAsync(script, argument);

    /// <summary>
    /// Waits until a property of the element, such as <c>value</c> or <c>href</c>, matches a pattern, and returns it.
    /// </summary>
    public static async Task<string> WaitForPropertyAsync(this ILocator element, string property, string pattern)
    {
        var value = "";
        await Wait.UntilAsync(
            async () =>
            {
                value = await element.EvaluateAsync<string>("(element, property) => element[property]", property);
                return Regex.IsMatch(value, pattern);
            },
            () => $"The {property} of {element} never matched {pattern}: {value}");
        return value;
    }

    /// <summary>Waits until a parameter of the page's URL has a value.</summary>
    public static Task ExpectParameterAsync(this IPage page, string name, string value) => Wait.UntilAsync(
        () => Task.FromResult(HttpUtility.ParseQueryString(new Uri(page.Url).Query)[name] == value),
        () => $"The parameter {name} never became {value}: {page.Url}");

    /// <summary>Presses a button that asks for confirmation, and then the one that confirms.</summary>
    public static async Task ConfirmAsync(this IPage page, string button, string confirmation)
    {
        foreach (var name in new[] { button, confirmation })
            await page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
    }

    /// <summary>Does something that makes the page ask a question, answers it, and returns it.</summary>
    public static async Task<string> AnswerAsync(this IPage page, Func<Task> action, bool accept)
    {
        var asked = new TaskCompletionSource<IDialog>(TaskCreationOptions.RunContinuationsAsynchronously);
        void OnDialog(object? sender, IDialog dialog) => asked.TrySetResult(dialog);
        page.Dialog += OnDialog;
        var acting = action();
        var question = await Wait.ForAsync(asked.Task);
        page.Dialog -= OnDialog;
        await (accept ? question.AcceptAsync() : question.DismissAsync());
        await acting;
        return question.Message;
    }

    /// <summary>Chooses a file. Unlike Playwright's own action, it waits until the input is enabled, as a user must.</summary>
    public static async Task UploadAsync(this ILocator input, string name, byte[] content)
    {
        await Assertions.Expect(input).ToBeEnabledAsync();
        await input.SetInputFilesAsync(new FilePayload { Name = name, MimeType = "text/plain", Buffer = content });
    }

    /// <summary>Drags the mouse through the middle of an element, from one fraction of its width to another.</summary>
    public static async Task DragAcrossAsync(this ILocator element, float from, float to)
    {
        LocatorBoundingBoxResult? box = null;
        await Wait.UntilAsync(
            async () => (box = await element.BoundingBoxAsync()) is { Width: > 0 },
            () => $"{element} is never shown");
        var mouse = element.Page.Mouse;
        var y = box!.Y + (box.Height / 2);
        await mouse.MoveAsync(box.X + (box.Width * from), y);
        await mouse.DownAsync();
        await mouse.MoveAsync(box.X + (box.Width * to), y, new() { Steps = 5 });
        await mouse.UpAsync();
    }
}
