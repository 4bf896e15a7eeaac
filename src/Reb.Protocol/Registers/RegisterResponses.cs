namespace Massif.Reb.Protocol;

/// <summary>The responses to one round of an operation. Only the first response of each replica counts.</summary>
internal sealed class RegisterResponses(Quorums quorums, IRegisterEffects effects)
{
    private readonly List<RegisterResponse> _responses = [];
    private readonly List<(SignedRegister Value, bool IsValid)> _checked = [];

    public ReplicaSet From { get; private set; }

    public bool Add(ReplicaId from, RegisterResponse response)
    {
        if (From.Contains(from)) return false;
        From = From.With(from);
        _responses.Add(response);
        return true;
    }

    public int With(RegisterStatus status) => _responses.Count(response => response.Status == status);

    public int Holding(SignedRegister value) => _responses.Count(response => response.Value?.Id == value.Id);

    public int NotAbove(SignedRegister? value) => _responses.Count(response => response.Value?.IsAfter(value) != true);

    /// <summary>Returns the highest authentic value above a floor; null if there is none.</summary>
    public SignedRegister? HighestAbove(SignedRegister? floor)
    {
        SignedRegister? highest = null;
        foreach (var response in _responses)
        {
            if (response.Value is { } value && value.IsAfter(highest ?? floor) && IsAuthentic(value)) highest = value;
        }

        return highest;
    }

    private bool IsAuthentic(SignedRegister value)
    {
        if (Holding(value) >= quorums.OneCorrect) return true; // Q7
        foreach (var (other, wasValid) in _checked)
        {
            if (other.Id == value.Id && other.Signer == value.Signer && other.Signature.Span.SequenceEqual(value.Signature.Span))
                return wasValid;
        }

        var isValid = effects.Verify(value);
        _checked.Add((value, isValid));
        return isValid;
    }
}
