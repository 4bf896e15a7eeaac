using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>The routes of the domain's shared key.</summary>
public static class CustodyApi
{
    /// <summary>Gets <c>GET /v1/custody</c>.</summary>
    public static ApiEndpoint<Empty, CustodyState> State { get; } = new("getCustody", "/v1/custody", "Get the state of the shared key")
    {
        Description = "The values of answers are empty. There is no key at feature level 1.",
        VersionOf = response => response.Version,
    };

    /// <summary>Gets <c>GET /v1/custody/answers</c>.</summary>
    public static ApiEndpoint<CustodyReadId, CustodyAnswers> Answers { get; } =
        new("getCustodyAnswers", "/v1/custody/answers", "Get the custodians' sealed answers to a read")
        {
            VersionOf = response => (response.Round << 8) + response.Answers.Count,
            Errors = [400, 404],
            AllowsRestrictedReaders = true,
            Tenancy = Tenancy.Shared, // The ID follows from the reader's one-time key, so nobody else can name it.
        };
}

/// <summary>Selects a read.</summary>
/// <param name="Id">The ID of its request.</param>
public sealed record CustodyReadId([MaxLength(128)] string Id);

/// <summary>The answers to a read, which only its one-time key opens.</summary>
/// <param name="Round">The ID of the round that produced the current sharing.</param>
/// <param name="Wrap">The wrapped key.</param>
/// <param name="Commitments">The commitments that verify the decryption shares.</param>
/// <param name="Cores">The cores of the custodians, by index.</param>
/// <param name="Answers">The sealed answers.</param>
public sealed record CustodyAnswers(
    long Round, byte[] Wrap, IReadOnlyList<byte[]> Commitments, IReadOnlyList<string> Cores, IReadOnlyList<Contribution> Answers);
