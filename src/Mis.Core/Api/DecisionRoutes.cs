using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Rules;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace Massif.Mis.Core.Api;

/// <summary>The part of the API for decisions of operators, which is the only one that changes anything.</summary>
/// <remarks>
/// POST /v1/decisions takes a text that an operator signed; a certificate alone is not enough. GET /v1/history lists the decisions, and GET
/// /v1/domain/EPOCH returns the signed description that follows an epoch. GET /v1/outputs returns the definitions of the outputs, GET
/// /v1/rules the rules, GET /v1/rules/earlier those before them, GET /v1/rules/history who decided which rules, GET
/// /v1/rules/history/NUMBER one version of them, and GET /v1/people the people and their roles.
/// </remarks>
internal sealed class DecisionRoutes(ICoreReadModel model, CoreApiLimits limits, Action<string> refused)
{
    private readonly ResponseLimiter _desk = new(limits, refused);

    public void Map(IEndpointRouteBuilder web)
    {
        web.MapPost("/v1/decisions", DecideAsync);
        web.MapGet("/v1/decisions/{digest}", ReceiptAsync);
        web.MapGet("/v1/history", HistoryAsync);
        web.MapGet("/v1/domain/{epoch}", DomainAsync);
        web.MapGet("/v1/outputs", OutputsAsync);
        web.MapGet("/v1/rules", RulesAsync);
        web.MapGet("/v1/rules/earlier", EarlierRulesAsync);
        web.MapGet("/v1/rules/history", RuleHistoryAsync);
        web.MapGet("/v1/rules/history/{number}", RuleVersionAsync);
        web.MapGet("/v1/people", PeopleAsync);
    }

    private async Task DecideAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = SignedText.BytesMax;
        using var body = new MemoryStream();
        try
        {
            await context.Request.Body.CopyToAsync(body, cancel.Token);
        }
        catch (BadHttpRequestException)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status413PayloadTooLarge, "a decision has at most 512 KiB");
            return;
        }

        if (await model.DecideAsync(body.ToArray(), cancel.Token) is { } refusal)
        {
            refused("decision");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, refusal.Message, refusal.Code);
            return;
        }

        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    private async Task ReceiptAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        if (await model.FindReceiptAsync(context.Request.RouteValues["digest"] as string ?? "", cancel.Token) is { } receipt)
            await _desk.AnswerAsync(context, json => JsonSerializer.Serialize(json, receipt, ApiJsonContext.Default.Receipt), cancel.Token);
        else
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, "no such receipt; receipts require feature level 2");
    }

    private async Task HistoryAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        var history = new HistoryAnswer([.. await model.GetHistoryAsync(cancel.Token)]);
        await _desk.AnswerAsync(
            context, json => JsonSerializer.Serialize(json, history, ApiJsonContext.Default.HistoryAnswer), cancel.Token);
    }

    private async Task OutputsAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        var (text, version) = await model.GetOutputsAsync(cancel.Token);
        var answer = new OutputsAnswer(text, version);
        await _desk.AnswerAsync(
            context, json => JsonSerializer.Serialize(json, answer, ApiJsonContext.Default.OutputsAnswer), cancel.Token);
    }

    private Task RulesAsync(HttpContext context) => RulesAsync(context, model.GetRulesAsync);

    private Task EarlierRulesAsync(HttpContext context) => RulesAsync(context, model.GetEarlierRulesAsync);

    private async Task RulesAsync(HttpContext context, Func<CancellationToken, Task<(string Text, long Version)>> read)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        var (text, version) = await read(cancel.Token);
        var answer = new RulesAnswer(text, version);
        await _desk.AnswerAsync(context, json => JsonSerializer.Serialize(json, answer, ApiJsonContext.Default.RulesAnswer), cancel.Token);
    }

    private async Task RuleHistoryAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        var (versions, version) = await model.GetRuleHistoryAsync(cancel.Token);
        var answer = new RuleHistoryAnswer([.. versions], version);
        await _desk.AnswerAsync(
            context, json => JsonSerializer.Serialize(json, answer, ApiJsonContext.Default.RuleHistoryAnswer), cancel.Token);
    }

    private async Task RuleVersionAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        var isNumber = long.TryParse(
            context.Request.RouteValues["number"] as string, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        if (!isNumber || await model.FindRulesAsync(number, cancel.Token) is not ({ } text, var version))
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, "this replica does not keep these rules");
            return;
        }

        await RulesAsync(context, _ => Task.FromResult((text, version)));
    }

    private async Task PeopleAsync(HttpContext context)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        var list = await model.GetPeopleAsync(cancel.Token);
        var answer = new PeopleAnswer(list.Text, list.Version);
        await _desk.AnswerAsync(context, json => JsonSerializer.Serialize(json, answer, ApiJsonContext.Default.PeopleAnswer), cancel.Token);
    }

    private async Task DomainAsync(HttpContext context)
    {
        var isNumber = uint.TryParse(
            context.Request.RouteValues["epoch"] as string, NumberStyles.None, CultureInfo.InvariantCulture, out var epoch);
        if (!isNumber || model.DescriptionAfter(epoch) is not { } description)
        {
            await ApiAnswers.ErrorAsync(
                context, StatusCodes.Status404NotFound, "this replica has no description that follows this epoch");
            return;
        }

        // Without the signatures of cores at the end of the epoch: each core may have those of others, and f + 1 answers must be equal.
        var text = SignedText.TryParse(description.Span, out var signed) ? signed.ToString() : Encoding.UTF8.GetString(description.Span);
        var answer = new DescriptionAnswer(text);
        await _desk.AnswerAsync(
            context,
            json => JsonSerializer.Serialize(json, answer, ApiJsonContext.Default.DescriptionAnswer),
            context.RequestAborted);
    }
}

/// <summary>The answer of /v1/history.</summary>
/// <param name="Decisions">Oldest first.</param>
internal sealed record HistoryAnswer(ImmutableArray<PastDecision> Decisions);

/// <summary>The answer of /v1/outputs.</summary>
/// <param name="Text">The definitions, as the last decision about them has them.</param>
/// <param name="Version">When they were decided, in seconds since 1970 UTC: greater for each later decision.</param>
internal sealed record OutputsAnswer(string Text, long Version);

/// <summary>The answer of /v1/rules.</summary>
/// <param name="Text">The rules, as the last decision about them has them; empty while those of the nodes' own files hold.</param>
/// <param name="Version">When they were decided, in seconds since 1970 UTC: greater for each later decision.</param>
internal sealed record RulesAnswer(string Text, long Version);

/// <summary>The answer of /v1/rules/history.</summary>
/// <param name="Versions">Oldest first; the last one holds. Empty before the first decision.</param>
/// <param name="Version">When the last one was decided, in seconds since 1970 UTC.</param>
internal sealed record RuleHistoryAnswer(ImmutableArray<RuleVersion> Versions, long Version);

/// <summary>The answer of /v1/people.</summary>
/// <param name="Text">The list, as the last decision about it has it.</param>
/// <param name="Version">Greater for each later list (<see cref="PeopleList.Version"/>).</param>
internal sealed record PeopleAnswer(string Text, long Version);

/// <summary>The answer of /v1/domain/EPOCH.</summary>
/// <param name="Description">The text of the description with its signature.</param>
internal sealed record DescriptionAnswer(string Description);
