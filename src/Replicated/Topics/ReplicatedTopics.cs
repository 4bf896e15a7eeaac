using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Topics;

internal static class ReplicatedTopics
{
    public static StateModule Create(ModuleSet state)
    {
        var topics = new AgreedTopics(state.Domain, state.Counters);
        return new(
            Feature.Topics, [topics], [new TopicsHandler(state.Domain, topics)],
            [new("topic table, with its index and copies", 8 * TopicTable.BytesMax)]);
    }
}
