namespace Massif.Cep;

/// <summary>Bounds the work of building a model by steps instead of time, so that all replicas reject the same models.</summary>
internal sealed class ModelBudget
{
    private const long StepsMax = 50_000_000;
    private const int StepsPerStoredNumber = 8; // This bounds memory too.
    private const string Advice = "use fewer parallel branches, or split the process";

    private long _steps;

    public static void CheckStates(long states, string subject)
    {
        const int Max = ProcessDefinition.StatesMax;
        if (states > Max) throw new FormatException(FormattableString.Invariant($"{subject} has more than {Max:N0} states; {Advice}"));
    }

    public void Spend(long steps)
    {
        _steps += steps;
        if (_steps > StepsMax)
            throw new FormatException(FormattableString.Invariant($"the model takes more than {StepsMax:N0} steps to build; {Advice}"));
    }

    public void Store(int numbers) => Spend((long)StepsPerStoredNumber * numbers);
}
