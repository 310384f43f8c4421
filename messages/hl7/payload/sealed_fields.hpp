// The text fields of the sealed payload with their stored keys. Internal.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

struct TextField {
  std::string_view key;
  std::string Sealed::* member;
};
/// Of the header: who is answered, and how.
inline constexpr TextField header_fields[] = {{"msh3", &Sealed::sending_application},
                                              {"msh4", &Sealed::sending_facility},
                                              {"msh5", &Sealed::receiving_application},
                                              {"msh6", &Sealed::receiving_facility},
                                              {"msh11", &Sealed::processing_id},
                                              {"msh18", &Sealed::charset},
                                              {"msh21", &Sealed::profile}};
inline constexpr TextField text_fields[] = {
    {"pid", &Sealed::pid},
    {"id.former", &Sealed::former},
    {"id.former_names", &Sealed::former_names},
    {"pv1", &Sealed::pv1},
    {"orc2", &Sealed::orc2},
    {"orc3", &Sealed::orc3},
    {"orc12", &Sealed::orc12},
    {"orc17", &Sealed::orc17},
    {"orc21", &Sealed::orc21},
    {"obr2", &Sealed::obr2},
    {"obr3", &Sealed::obr3},
    {"obr4", &Sealed::obr4},
    {"obr16", &Sealed::obr16},
    {"obr18", &Sealed::obr18},
    {"obr19", &Sealed::obr19},
    {"obr24", &Sealed::obr24},
    {"obr31", &Sealed::obr31},
    {"phone", &Sealed::callback_phone},
    {"procedure", &Sealed::procedure},
    {"done", &Sealed::exam_time},
};

}  // namespace vigie::hl7
