// `dds-node` publishes the numbers on its input, and prints those that `dds-node echo` sends back.

#include <cstring>
#include <iostream>
#include <thread>

#include <fastdds/dds/domain/DomainParticipant.hpp>
#include <fastdds/dds/domain/DomainParticipantFactory.hpp>
#include <fastdds/dds/publisher/DataWriter.hpp>
#include <fastdds/dds/publisher/Publisher.hpp>
#include <fastdds/dds/subscriber/DataReader.hpp>
#include <fastdds/dds/subscriber/SampleInfo.hpp>
#include <fastdds/dds/subscriber/Subscriber.hpp>

using namespace eprosima::fastdds::dds;
using Payload = eprosima::fastdds::rtps::SerializedPayload_t;

// A little-endian CDR header and one integer. Generating this type would require Java.
struct Level : TopicDataType {
  Level() {
    set_name("Level");
    max_serialized_type_size = 8;
  }
  bool serialize(const void* data, Payload& payload, DataRepresentationId_t) override {
    std::memcpy(payload.data, "\0\1\0\0", 4);
    std::memcpy(payload.data + 4, data, 4);
    payload.length = 8;
    return true;
  }
  bool deserialize(Payload& payload, void* data) override {
    std::memcpy(data, payload.data + 4, 4);
    return true;
  }
  uint32_t calculate_serialized_size(const void*, DataRepresentationId_t) override { return 8; }
  void* create_data() override { return new int; }
  void delete_data(void* data) override { delete static_cast<int*>(data); }
  bool compute_key(Payload&, InstanceHandle_t&, bool) override { return false; }
  bool compute_key(const void*, InstanceHandle_t&, bool) override { return false; }
};

int main(int argc, char**) {
  const bool isEcho = argc > 1;
  auto node = DomainParticipantFactory::get_instance()->create_participant(0, PARTICIPANT_QOS_DEFAULT);
  if (node == nullptr) return 1;
  TypeSupport(new Level).register_type(node);
  auto requests = node->create_topic("requests", "Level", TOPIC_QOS_DEFAULT);
  auto replies = node->create_topic("replies", "Level", TOPIC_QOS_DEFAULT);
  auto writer = node->create_publisher(PUBLISHER_QOS_DEFAULT)
                    ->create_datawriter(isEcho ? replies : requests, DATAWRITER_QOS_DEFAULT);
  auto reader = node->create_subscriber(SUBSCRIBER_QOS_DEFAULT)
                    ->create_datareader(isEcho ? requests : replies, DATAREADER_QOS_DEFAULT);

  std::thread receiver([&] {
    for (int level;;) {
      SampleInfo info;
      reader->wait_for_unread_message(Duration_t(1, 0));
      if (reader->take_next_sample(&level, &info) != RETCODE_OK || !info.valid_data) continue;
      if (isEcho) writer->write(&level);
      else std::cout << "level " << level << std::endl;
    }
  });
  if (isEcho) receiver.join();
  for (int level; std::cin >> level;) writer->write(&level);
  std::_Exit(0);
}
