namespace Massif.Cep;

/// <summary>A model that cases follow, which may be older than the rule.</summary>
internal sealed class ProcessVersion(ProcessModel model, int number)
{
    private int[] _activities = [.. Enumerable.Range(0, model.Activities.Length)];

    public ProcessModel Model => model;

    /// <summary>Gets or sets the latest version of the rule that had this model.</summary>
    public int Number { get; set; } = number;

    /// <summary>Returns its number for an activity of the current model; -1 if it has no such activity.</summary>
    public int ActivityOf(in InstanceEvent item) => _activities[item.Activity];

    public void MapFrom(ProcessModel current) => _activities = [.. current.Activities.Select(name => model.Activities.IndexOf(name))];
}
