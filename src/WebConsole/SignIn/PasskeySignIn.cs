using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;

namespace Massif.WebConsole.SignIn;

/// <summary>A question to the device of a person, and what the console has to know when the answer comes.</summary>
/// <param name="Options">The argument of <c>navigator.credentials</c>.</param>
/// <param name="State">Encrypted for this console; the browser sends it back with the answer.</param>
internal sealed record PasskeyQuestion(JsonElement Options, string State);

/// <summary>The answer of the device.</summary>
/// <param name="Credential">The result of <c>navigator.credentials</c>.</param>
/// <param name="State">The state of the question.</param>
internal sealed record PasskeyAnswer(JsonElement Credential, string State);

/// <summary>Adds passkeys and checks them (WebAuthn level 3, sections 7.1 and 7.2). ASP.NET Core Identity does the checking.</summary>
internal sealed class PasskeySignIn(IPasskeyHandler<Account> handler, AccountStore accounts, PasskeyStates states)
{
    /// <summary>Asks for a new passkey of a person.</summary>
    /// <param name="context">The request.</param>
    /// <param name="name">The name that the device shows.</param>
    /// <param name="id">The id of the account; null for one that does not exist yet.</param>
    public async Task<PasskeyQuestion> AskForNewAsync(HttpContext context, string name, string? id)
    {
        var person = new PasskeyUserEntity
        {
            Id = id ?? RandomNumberGenerator.GetHexString(32, lowercase: true),
            Name = name,
            DisplayName = name,
        };
        var question = await handler.MakeCreationOptionsAsync(person, context);
        return states.Keep(question.CreationOptionsJson, question.AttestationState!);
    }

    /// <summary>Returns the new passkey and the id of its account; null if the answer is not right.</summary>
    public async Task<(Passkey Key, string AccountId)?> CheckNewAsync(HttpContext context, PasskeyAnswer answer)
    {
        if (states.Read(answer.State) is not { } state) return null;
        var result = await handler.PerformAttestationAsync(
            new() { HttpContext = context, CredentialJson = answer.Credential.GetRawText(), AttestationState = state });
        if (!result.Succeeded || !states.Use(answer.State)) return null;
        var made = result.Passkey;
        var key = new Passkey(
            made.CredentialId, made.PublicKey, made.CreatedAt, made.SignCount, made.Transports ?? [], made.IsBackupEligible,
            made.IsBackedUp);
        return (key, result.UserEntity.Id);
    }

    /// <summary>Asks for any passkey of this console.</summary>
    public async Task<PasskeyQuestion> AskAsync(HttpContext context)
    {
        var question = await handler.MakeRequestOptionsAsync(null, context);
        return states.Keep(question.RequestOptionsJson, question.AssertionState!);
    }

    /// <summary>Returns whose passkey has answered; null if the answer is not right.</summary>
    public async Task<Account?> CheckAsync(HttpContext context, PasskeyAnswer answer)
    {
        if (states.Read(answer.State) is not { } state) return null;
        var result = await handler.PerformAssertionAsync(
            new() { HttpContext = context, CredentialJson = answer.Credential.GetRawText(), AssertionState = state });
        if (!result.Succeeded || !states.Use(answer.State)) return null;
        var used = result.Passkey;
        return accounts.Change(result.User.Name, account => account with
        {
            Passkeys =
            [
                .. account.Passkeys.Select(key => key.Id.SequenceEqual(used.CredentialId)
                    ? key with { Uses = used.SignCount, IsCopied = used.IsBackedUp }
                    : key),
            ],
        });
    }
}

/// <summary>Keeps the states of questions in the browsers that were asked. So strangers cannot fill the memory with questions.</summary>
internal sealed class PasskeyStates(IDataProtectionProvider protection, TimeProvider time)
{
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(10);
    private readonly ITimeLimitedDataProtector _protector = protection.CreateProtector("passkey").ToTimeLimitedDataProtector();
    private readonly ConcurrentDictionary<string, DateTimeOffset> _used = new(StringComparer.Ordinal);

    /// <summary>Returns a question for the browser.</summary>
    public PasskeyQuestion Keep(string options, string state)
    {
        using var document = JsonDocument.Parse(options);
        return new(document.RootElement.Clone(), _protector.Protect(state, Kept));
    }

    /// <summary>Returns the state; null if it is not from this console, or old.</summary>
    public string? Read(string kept)
    {
        try
        {
            return _protector.Unprotect(kept);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Says that a question was answered rightly. False if it was before: then somebody repeats an answer.</summary>
    public bool Use(string kept)
    {
        var now = time.GetUtcNow();
        foreach (var old in _used.Where(one => one.Value < now)) _used.TryRemove(old);
        return _used.TryAdd(Read(kept) ?? "", now + Kept + Kept);
    }
}
